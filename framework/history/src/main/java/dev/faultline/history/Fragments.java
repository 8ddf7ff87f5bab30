package dev.faultline.history;

import org.jspecify.annotations.Nullable;

/** Puts together transactions whose micro-operations came interleaved with those of others. */
final class Fragments {
  private final IntColumn ends = new IntColumn();

  /** For each fragment that is not the first of its transaction: its place, and the transaction. */
  private final IntColumn continuations = new IntColumn();

  /** Null as long as each name was greater than the one before, and so was new. */
  private @Nullable LongIntMap byName;

  /** Until then, runs of consecutive names and transactions: session, name, transaction, length. */
  private IntColumn runs = new IntColumn();

  // The last run, which is not among them.
  private int runSession;
  private int runName = -1;
  private int runTransaction;
  private int runLength;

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
  boolean resume(int session, int name, int next, int end) {
    LongIntMap known = byName;
    if (known == null) {
      long following = (long) runName + runLength;
      if (name != following || session != runSession || next != runTransaction + runLength) {
        beginRun(session, name, next);
      }
      if (name >= following) {
        runLength++;
        return false;
      }
      known = index();
      byName = known;
    }
    int transaction = known.getOrPut(LongIds.pair(session, name), next);
    if (transaction == next) {
      return false;
    }
    continuations.add(ends.size() - 1);
    continuations.add(transaction);
    ends.add(end);
    return true;
  }

  private void beginRun(int session, int name, int transaction) {
    runs.add(runSession);
    runs.add(runName);
    runs.add(runTransaction);
    runs.add(runLength);
    runSession = session;
    runName = name;
    runTransaction = transaction;
    runLength = 0;
  }

  private LongIntMap index() {
    LongIntMap index = new LongIntMap();
    int[] all = runs.drain();
    for (int run = 0; run < all.length; run += 4) {
      for (int i = 0; i < all[run + 3]; i++) {
        index.getOrPut(LongIds.pair(all[run], all[run + 1] + i), all[run + 2] + i);
      }
    }
    return index;
  }

  /** Frees the names; only {@link #join} may be called afterwards. */
  void freeze() {
    byName = null;
    runs = new IntColumn();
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
