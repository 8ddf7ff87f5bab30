package dev.faultline.history;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fills a table from operations whose values are lists of micro-operations. */
final class TransactionLoader {
  private static final int SHOWN = 60;

  private final TransactionTable.Builder table;

  private TransactionLoader(boolean timed) {
    table = new TransactionTable.Builder(timed);
  }

  static TransactionTable load(List<Operation> operations, boolean timed) {
    TransactionLoader loader = new TransactionLoader(timed);
    for (int i = 0; i < operations.size(); i++) {
      loader.add(operations.get(i));
    }
    return loader.table.build();
  }

  private void add(Operation op) {
    boolean answered = op.ok() && op.output() instanceof List<?>;
    if ((answered ? op.output() : op.input()) instanceof List<?> parts) {
      for (Object part : parts) {
        // An ok without results has written, but nobody knows what it has read.
        add(op.key(), part, answered || !op.ok());
      }
    } else if (op.ok() || op.input() != null || !op.f().equals("txn")) {
      unsupported(op.f());
    }
    table.end(op.process(), op.outcome(), op.invoked(), op.returned());
  }

  private void add(@Nullable Object object, @Nullable Object part, boolean reads) {
    if (!(part instanceof List<?> three) || three.size() != 3) {
      unsupported(part);
      return;
    }
    Object key = object == null ? three.get(1) : Arrays.asList(wide(object), wide(three.get(1)));
    switch (String.valueOf(three.get(0))) {
      case "r", "read" -> {
        if (reads) {
          table.read(key, three.get(2));
        }
      }
      case "w", "write" -> {
        if (three.get(2) instanceof List<?>) {
          // A read of it could not be told from a read of appends.
          unsupported(part);
        }
        table.write(key, three.get(2));
      }
      case "append" -> table.append(key, three.get(2));
      default -> unsupported(part);
    }
  }

  private static @Nullable Object wide(@Nullable Object value) {
    return value instanceof Integer number ? (Object) number.longValue() : value;
  }

  private void unsupported(@Nullable Object what) {
    String text = String.valueOf(what);
    table.unsupported(text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text);
  }
}
