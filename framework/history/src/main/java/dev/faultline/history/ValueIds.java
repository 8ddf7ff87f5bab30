package dev.faultline.history;

import static dev.faultline.history.TransactionTable.NONE;
import static dev.faultline.history.TransactionTable.READ_LIST;
import static dev.faultline.history.TransactionTable.TAG;
import static dev.faultline.history.TransactionTable.TAG_BITS;

import java.util.Arrays;

/**
 * Numbers the values of all keys from 0, once all are known. Most tests count the values of each
 * key. Then a value is a bit in a bitmap, which fits a processor's cache where a hash table does
 * not, and its number is the rank of that bit. Scattered values are hashed.
 */
final class ValueIds {
  /** The bitmap may have so many bits for each use of a value. */
  private static final int SPARSEST = 32;

  /** A pass makes one call for so many uses: a cold JVM compiles that sooner than one long loop. */
  private static final int BLOCK = 32;

  private enum Pass {
    MEASURE,
    MARK,
    RANK,
    LOOK_UP
  }

  private final int[] least;
  private final int[] greatest;

  /** By key: the bit of code 0. */
  private final long[] offsets;

  private long[] bits = {};
  private int[] ranks = {};
  private int[] codes = {};

  /** By key: a hash table with linear probing of pairs, a code and one more than its number. */
  private long[][] tables = {};

  private int[] sizes = {};
  private final IntColumn lookedUp = new IntColumn();

  private ValueIds(int keys) {
    least = new int[keys];
    greatest = new int[keys];
    offsets = new long[keys];
    Arrays.fill(least, Integer.MAX_VALUE);
    Arrays.fill(greatest, Integer.MIN_VALUE);
  }

  /**
   * Replaces the codes of {@link Atoms} by numbers, in micro-operations and at the ends of lists.
   *
   * @param heads by micro-operation, its key and kind
   * @param listHeads by list, its key in the same form
   * @return the code of each number
   */
  static int[] assign(int keys, int[] heads, int[] values, int[] listHeads, int[] lasts) {
    ValueIds ids = new ValueIds(keys);
    ids.run(Pass.MEASURE, heads, values);
    ids.run(Pass.MEASURE, listHeads, lasts);
    long uses = (long) values.length + lasts.length;
    long length = ids.layOut();
    if (length > SPARSEST * uses) {
      ids.tables = new long[keys][4];
      ids.sizes = new int[keys];
      ids.run(Pass.LOOK_UP, heads, values);
      ids.run(Pass.LOOK_UP, listHeads, lasts);
      return ids.lookedUp.drain();
    }
    ids.bits = new long[(int) (length / Long.SIZE) + 1];
    ids.run(Pass.MARK, heads, values);
    ids.run(Pass.MARK, listHeads, lasts);
    ids.count();
    ids.run(Pass.RANK, heads, values);
    ids.run(Pass.RANK, listHeads, lasts);
    return ids.codes;
  }

  private void run(Pass pass, int[] heads, int[] values) {
    for (int from = 0; from < values.length; from += BLOCK) {
      int to = Math.min(values.length, from + BLOCK);
      switch (pass) {
        case MEASURE -> measure(heads, values, from, to);
        case MARK -> mark(heads, values, from, to);
        case RANK -> rank(heads, values, from, to);
        case LOOK_UP -> lookUp(heads, values, from, to);
      }
    }
  }

  private static boolean isValue(int head, int code) {
    return code != NONE && (head & TAG) != READ_LIST;
  }

  private void lookUp(int[] heads, int[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      if (isValue(heads[i], values[i])) {
        int key = heads[i] >> TAG_BITS;
        int slot = slot(tables[key], values[i]);
        long entry = tables[key][slot];
        values[i] = entry != 0 ? (int) entry - 1 : insert(key, slot, values[i]);
      }
    }
  }

  private static int slot(long[] table, int code) {
    int slot = LongIds.hash(code, table.length);
    while (table[slot] >> Integer.SIZE != code && table[slot] != 0) {
      slot = (slot + 1) & (table.length - 1);
    }
    return slot;
  }

  private int insert(int key, int slot, int code) {
    long[] table = tables[key];
    lookedUp.add(code);
    table[slot] = LongIds.pair(code, lookedUp.size());
    if (3L * ++sizes[key] > 2L * table.length) {
      long[] larger = new long[2 * table.length];
      for (long entry : table) {
        if (entry != 0) {
          larger[slot(larger, (int) (entry >> Integer.SIZE))] = entry;
        }
      }
      tables[key] = larger;
    }
    return lookedUp.size() - 1;
  }

  private void measure(int[] heads, int[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      if (isValue(heads[i], values[i])) {
        int key = heads[i] >> TAG_BITS;
        least[key] = Math.min(least[key], values[i]);
        greatest[key] = Math.max(greatest[key], values[i]);
      }
    }
  }

  private long layOut() {
    long length = 0;
    for (int key = 0; key < offsets.length; key++) {
      offsets[key] = length - least[key];
      length += Math.max(0, 1L + greatest[key] - least[key]);
    }
    return length;
  }

  private void mark(int[] heads, int[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      if (isValue(heads[i], values[i])) {
        long bit = offsets[heads[i] >> TAG_BITS] + values[i];
        bits[(int) (bit >>> 6)] |= 1L << bit;
      }
    }
  }

  private void count() {
    ranks = new int[bits.length];
    int count = 0;
    for (int word = 0; word < bits.length; word++) {
      ranks[word] = count;
      count += Long.bitCount(bits[word]);
    }
    codes = new int[count];
  }

  private void rank(int[] heads, int[] values, int from, int to) {
    for (int i = from; i < to; i++) {
      if (isValue(heads[i], values[i])) {
        long bit = offsets[heads[i] >> TAG_BITS] + values[i];
        int word = (int) (bit >>> 6);
        int id = ranks[word] + Long.bitCount(bits[word] & ((1L << bit) - 1));
        codes[id] = values[i];
        values[i] = id;
      }
    }
  }
}
