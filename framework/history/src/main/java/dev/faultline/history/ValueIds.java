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

  private final int[] least;
  private final int[] greatest;

  /** By key: the bit of code 0. */
  private final long[] offsets;

  private long[] bits = {};
  private int[] ranks = {};
  private int[] codes = {};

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
    ids.measure(heads, values);
    ids.measure(listHeads, lasts);
    long length = ids.layOut();
    if (length > SPARSEST * ((long) values.length + lasts.length)) {
      LongIds pairs = new LongIds();
      hash(pairs, heads, values);
      hash(pairs, listHeads, lasts);
      pairs.freeze();
      int[] codes = new int[pairs.size()];
      for (int id = 0; id < codes.length; id++) {
        codes[id] = (int) pairs.value(id);
      }
      return codes;
    }
    ids.bits = new long[(int) (length / Long.SIZE) + 1];
    ids.mark(heads, values);
    ids.mark(listHeads, lasts);
    ids.count();
    ids.rank(heads, values);
    ids.rank(listHeads, lasts);
    return ids.codes;
  }

  private static boolean isValue(int head, int code) {
    return code != NONE && (head & TAG) != READ_LIST;
  }

  private static void hash(LongIds pairs, int[] heads, int[] values) {
    for (int i = 0; i < values.length; i++) {
      if (isValue(heads[i], values[i])) {
        values[i] = pairs.id(LongIds.pair(heads[i] >> TAG_BITS, values[i]));
      }
    }
  }

  private void measure(int[] heads, int[] values) {
    for (int i = 0; i < values.length; i++) {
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

  private void mark(int[] heads, int[] values) {
    for (int i = 0; i < values.length; i++) {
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

  private void rank(int[] heads, int[] values) {
    for (int i = 0; i < values.length; i++) {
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
