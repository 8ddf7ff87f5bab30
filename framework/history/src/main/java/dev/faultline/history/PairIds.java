package dev.faultline.history;

import java.util.Arrays;

/** Numbers pairs from 0, in the order in which they first come. */
final class PairIds {
  private int[] firsts = new int[8];
  private long[] seconds = new long[8];
  private int size;

  /** A hash table with linear probing: one more than the number of a pair, or 0. */
  private int[] slots = new int[16];

  int id(int first, long second) {
    int slot = slot(first, second);
    if (slots[slot] != 0) {
      return slots[slot] - 1;
    }
    firsts[size] = first;
    seconds[size] = second;
    slots[slot] = ++size;
    if (size == firsts.length) {
      firsts = Arrays.copyOf(firsts, 2 * size);
      seconds = Arrays.copyOf(seconds, 2 * size);
      slots = new int[4 * size];
      for (int id = 0; id < size; id++) {
        slots[slot(firsts[id], seconds[id])] = id + 1;
      }
    }
    return size - 1;
  }

  private int slot(int first, long second) {
    int mask = slots.length - 1;
    int slot = (int) ((second + first * 0xc2b2ae3d27d4eb4fL) * 0x9e3779b97f4a7c15L >>> 33) & mask;
    while (slots[slot] != 0
        && (firsts[slots[slot] - 1] != first || seconds[slots[slot] - 1] != second)) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  int size() {
    return size;
  }

  int first(int id) {
    return firsts[id];
  }

  long second(int id) {
    return seconds[id];
  }
}
