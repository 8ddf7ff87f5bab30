package dev.faultline.history;

import java.util.Arrays;

/** Puts together transactions whose micro-operations came interleaved with those of others. */
final class Fragments {
  private final IntColumn ends = new IntColumn();

  /** For each fragment that is not the first of its transaction: its place, and the transaction. */
  private final IntColumn continuations = new IntColumn();

  /** The names of transactions, and by the number of each name its transaction. */
  private LongIds names = new LongIds();

  private int[] named = {};

  Fragments() {
    ends.add(0);
  }

  /** The micro-operations up to here begin the next transaction. */
  void begin(int end) {
    ends.add(end);
  }

  /**
   * Gives the micro-operations up to here to the transaction of a name.
   *
   * @return false if the name is new; from now on it is that of {@code next}
   */
  boolean resume(long name, int next, int end) {
    int known = names.size();
    int id = names.id(name);
    if (id == known) {
      if (id == named.length) {
        named = Arrays.copyOf(named, id + id / 2 + 8);
      }
      named[id] = next;
      return false;
    }
    continuations.add(ends.size() - 1);
    continuations.add(named[id]);
    ends.add(end);
    return true;
  }

  /** Frees the names; only {@link #join} may be called afterwards. */
  void freeze() {
    names = new LongIds();
    named = new int[0];
  }

  /**
   * Sorts columns of micro-operations by transaction.
   *
   * @return where each transaction starts, and where the last one ends
   */
  int[] join(int[]... columns) {
    int[] bounds = ends.drain();
    if (continuations.size() == 0) {
      return bounds;
    }
    int[] starts = new int[bounds.length - continuations.size() / 2];
    int[] owners = owners(bounds.length - 1);
    for (int i = 0; i < owners.length; i++) {
      starts[owners[i] + 1] += bounds[i + 1] - bounds[i];
    }
    for (int t = 1; t < starts.length; t++) {
      starts[t] += starts[t - 1];
    }
    for (int[] column : columns) {
      int[] unsorted = column.clone();
      int[] next = starts.clone();
      for (int i = 0; i < owners.length; i++) {
        for (int at = bounds[i]; at < bounds[i + 1]; at++) {
          column[next[owners[i]]++] = unsorted[at];
        }
      }
    }
    return starts;
  }

  private int[] owners(int fragments) {
    int[] resumed = continuations.drain();
    int[] owners = new int[fragments];
    int at = 0;
    for (int i = 0; i < fragments; i++) {
      if (at < resumed.length && resumed[at] == i) {
        owners[i] = resumed[at + 1];
        at += 2;
      } else {
        owners[i] = i - at / 2;
      }
    }
    return owners;
  }
}
