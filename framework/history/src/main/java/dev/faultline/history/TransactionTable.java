package dev.faultline.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Transactions and their micro-operations in arrays of numbers, so that millions fit in memory.
 *
 * <p>Transactions are numbered from 0 in the order of invocation, which is also the order within
 * each session. Micro-operations, sessions, keys, values and lists are numbered from 0 as well. A
 * value belongs to its key: 1 in x and 1 in y have different numbers. A list is its last element
 * and the list before that, so equal lists have one number and share their prefixes.
 */
public final class TransactionTable {
  /** A read of a single value, or of {@link #NONE}. */
  public static final byte READ = 0;

  /** A read of a list that is not empty. */
  public static final byte READ_LIST = 1;

  /** A write of a register. */
  public static final byte WRITE = 2;

  /** An append to a list. */
  public static final byte APPEND = 3;

  /** What a key holds at first: nil, or the empty list. */
  public static final int NONE = -1;

  private static final Outcome[] OUTCOMES = Outcome.values();

  private final Atoms atoms = new Atoms();
  private final PairIds sessionIds = new PairIds();
  private final PairIds keyIds = new PairIds();
  private final PairIds valueIds = new PairIds();
  private final PairIds listIds = new PairIds();
  private final boolean timed;
  private int size;
  private int[] ends = new int[8];
  private int[] sessions = new int[8];
  private byte[] outcomes = new byte[8];
  private long[] invoked = new long[8];
  private long[] returned = new long[8];
  private int microOperations;
  private byte[] kinds = new byte[16];
  private int[] keys = new int[16];
  private int[] values = new int[16];
  private @Nullable String unsupported;

  private TransactionTable(boolean timed) {
    this.timed = timed;
  }

  /** The transactions of a history; each has the number of its operation. */
  public static TransactionTable of(History history) {
    Builder table = new Builder(true);
    for (Operation op : history.operations()) {
      if ((op.ok() ? op.output() : op.input()) instanceof List<?> parts) {
        for (Object part : parts) {
          if (part instanceof List<?> three && three.size() == 3) {
            switch (String.valueOf(three.get(0))) {
              case "r", "read" -> table.read(three.get(1), three.get(2));
              case "w", "write" -> table.write(three.get(1), three.get(2));
              case "append" -> table.append(three.get(1), three.get(2));
              default -> table.unsupported(part);
            }
          } else {
            table.unsupported(part);
          }
        }
      } else {
        table.unsupported(op.f());
      }
      table.end(op.process(), op.outcome(), op.invoked(), op.returned());
    }
    return table.build();
  }

  /** How many transactions there are. */
  public int size() {
    return size;
  }

  /** Whether it is known when transactions began and ended. */
  public boolean timed() {
    return timed;
  }

  /** The first thing that is no read, write or append, with its place; null if there is none. */
  public @Nullable String unsupported() {
    return unsupported;
  }

  public int sessionCount() {
    return sessionIds.size();
  }

  public int keyCount() {
    return keyIds.size();
  }

  public int valueCount() {
    return valueIds.size();
  }

  public int listCount() {
    return listIds.size();
  }

  /** One more than the greatest number of a micro-operation. */
  public int microOperationCount() {
    return microOperations;
  }

  public int session(int transaction) {
    return sessions[transaction];
  }

  /** How a transaction ended. Its reads mean something only if that is {@code OK}. */
  public Outcome outcome(int transaction) {
    return OUTCOMES[outcomes[transaction]];
  }

  /** {@link Operation#invoked}, if the table is {@link #timed}. */
  public long invoked(int transaction) {
    return invoked[transaction];
  }

  /** {@link Operation#returned}, if the table is {@link #timed}. */
  public long returned(int transaction) {
    return returned[transaction];
  }

  /** The first micro-operation of a transaction. */
  public int start(int transaction) {
    return transaction == 0 ? 0 : ends[transaction - 1];
  }

  /** One more than its last micro-operation. */
  public int end(int transaction) {
    return ends[transaction];
  }

  /** {@link #READ}, {@link #READ_LIST}, {@link #WRITE} or {@link #APPEND}. */
  public byte kind(int microOperation) {
    return kinds[microOperation];
  }

  public int key(int microOperation) {
    return keys[microOperation];
  }

  /** The list of a {@link #READ_LIST}; else the value, or {@link #NONE} for a nil register. */
  public int value(int microOperation) {
    return values[microOperation];
  }

  /** A list without its last element: a smaller number, or {@link #NONE}. */
  public int prefix(int list) {
    return listIds.first(list);
  }

  /** The value at the end of a list. */
  public int last(int list) {
    return (int) listIds.second(list);
  }

  /** A key as the history has it. */
  public @Nullable Object keyObject(int key) {
    return atoms.object(keyIds.second(key));
  }

  /** A value as the history has it. */
  public @Nullable Object valueObject(int value) {
    return value == NONE ? null : atoms.object(valueIds.second(value));
  }

  /** A list as the history has it. */
  public List<@Nullable Object> listObject(int list) {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int rest = list; rest != NONE; rest = prefix(rest)) {
      elements.add(valueObject(last(rest)));
    }
    Collections.reverse(elements);
    return elements;
  }

  /** Takes the micro-operations of a transaction, then its {@link #end}, then those of the next. */
  public static final class Builder {
    private final TransactionTable table;

    public Builder(boolean timed) {
      table = new TransactionTable(timed);
    }

    /** A read of a value, a list or nil. */
    public void read(@Nullable Object key, @Nullable Object found) {
      int k = key(key);
      if (found instanceof List<?> elements) {
        int list = NONE;
        for (Object element : elements) {
          list = table.listIds.id(list, value(k, element));
        }
        add(list == NONE ? READ : READ_LIST, k, list);
      } else {
        add(READ, k, found == null ? NONE : value(k, found));
      }
    }

    public void write(@Nullable Object key, @Nullable Object value) {
      int k = key(key);
      add(WRITE, k, value == null ? NONE : value(k, value));
    }

    public void append(@Nullable Object key, @Nullable Object element) {
      int k = key(key);
      add(APPEND, k, value(k, element));
    }

    private void unsupported(@Nullable Object what) {
      if (table.unsupported == null) {
        table.unsupported = "'%s' in operation %d".formatted(what, table.size);
      }
    }

    private int key(@Nullable Object key) {
      return table.keyIds.id(0, table.atoms.code(key));
    }

    private int value(int key, @Nullable Object value) {
      return table.valueIds.id(key, table.atoms.code(value));
    }

    private void add(byte kind, int key, int value) {
      int at = table.microOperations++;
      if (at == table.kinds.length) {
        table.kinds = Arrays.copyOf(table.kinds, 2 * at);
        table.keys = Arrays.copyOf(table.keys, 2 * at);
        table.values = Arrays.copyOf(table.values, 2 * at);
      }
      table.kinds[at] = kind;
      table.keys[at] = key;
      table.values[at] = value;
    }

    /** Ends the transaction whose micro-operations were given. */
    @SuppressWarnings("EnumOrdinal") // The number never leaves the table.
    public void end(long session, Outcome outcome, long invoked, long returned) {
      int at = table.size++;
      if (at == table.ends.length) {
        table.ends = Arrays.copyOf(table.ends, 2 * at);
        table.sessions = Arrays.copyOf(table.sessions, 2 * at);
        table.outcomes = Arrays.copyOf(table.outcomes, 2 * at);
        table.invoked = Arrays.copyOf(table.invoked, 2 * at);
        table.returned = Arrays.copyOf(table.returned, 2 * at);
      }
      table.ends[at] = table.microOperations;
      table.sessions[at] = table.sessionIds.id(0, session);
      table.outcomes[at] = (byte) outcome.ordinal();
      table.invoked[at] = invoked;
      table.returned[at] = returned;
    }

    /** The table; nothing may be added afterwards. */
    public TransactionTable build() {
      return table;
    }
  }
}
