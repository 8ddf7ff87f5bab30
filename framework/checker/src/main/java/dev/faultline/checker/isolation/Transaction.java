package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.APPEND;
import static dev.faultline.history.TransactionTable.WRITE;

import dev.faultline.history.Outcome;
import dev.faultline.history.TransactionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of a witness, with keys and values as the history has them.
 *
 * @param accesses its micro-operations; no reads unless it is ok
 */
record Transaction(
    int session, Outcome outcome, long invoked, long returned, List<Access> accesses) {
  private static final int LONGEST_VALUE = 40;
  private static final int FEW = 6;
  private static final int AT_EACH_END = 10;

  /**
   * A micro-operation.
   *
   * @param f {@code r}, {@code w} or {@code append}
   */
  record Access(String f, @Nullable Object key, @Nullable Object value) {
    static Access of(WriteIndex writes, int op) {
      TransactionTable table = writes.table;
      byte kind = table.kind(op);
      int value = table.value(op);
      return new Access(
          kind == WRITE ? "w" : kind == APPEND ? "append" : "r",
          table.keyObject(table.key(op)),
          kind != APPEND && writes.isList(table.key(op))
              ? table.listObject(value)
              : table.valueObject(value));
    }

    boolean isRead() {
      return f.equals("r");
    }

    /** Such as {@code x} or {@code key 7}. */
    String keyText() {
      return key instanceof Number ? "key " + key : text(key);
    }

    /** Such as {@code append of 4}. */
    String change() {
      return (f.equals("w") ? "write of " : "append of ") + text(value);
    }

    /** Such as {@code x = [1, …, 8, 9]}, with the elements that matter. */
    String found(Predicate<@Nullable Object> matters) {
      return keyText() + " = " + valueText(matters);
    }

    String valueText(Predicate<@Nullable Object> matters) {
      if (!(value instanceof List<?> list)) {
        return text(value);
      }
      IntPredicate shown = i -> i == 0 || i >= list.size() - 2 || matters.test(list.get(i));
      return "[" + abridged(list.size(), shown, i -> text(list.get(i)), ", ") + "]";
    }
  }

  static Transaction of(WriteIndex writes, int t) {
    TransactionTable table = writes.table;
    return new Transaction(
        table.session(t),
        table.outcome(t),
        table.timed() ? table.invoked(t) : 0,
        table.timed() ? table.returned(t) : 0,
        IntStream.range(table.start(t), table.end(t))
            .mapToObj(op -> Access.of(writes, op))
            .filter(access -> writes.ok(t) || !access.isRead())
            .toList());
  }

  /** The name of the transaction at a place of a witness. */
  static String name(int place) {
    return "T" + (place + 1);
  }

  static String text(@Nullable Object value) {
    String text = value == null ? "nil" : value.toString();
    return text.codePointCount(0, text.length()) <= LONGEST_VALUE
        ? text
        : text.substring(0, text.offsetByCodePoints(0, LONGEST_VALUE)) + "…";
  }

  /** Joins texts; if they are many, each run of those that are not to be shown becomes "…". */
  static String abridged(
      int count, IntPredicate shown, IntFunction<String> text, String separator) {
    int[] places = IntStream.range(0, count).filter(i -> count <= FEW || shown.test(i)).toArray();
    List<String> parts = new ArrayList<>();
    int next = 0;
    for (int i = 0; i < places.length; i++) {
      if (i < AT_EACH_END || i >= places.length - AT_EACH_END) {
        if (places[i] > next) {
          parts.add("…");
        }
        parts.add(text.apply(places[i]));
        next = places[i] + 1;
      }
    }
    if (next < count) {
      parts.add("…");
    }
    return String.join(separator, parts);
  }
}
