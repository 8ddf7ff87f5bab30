package dev.faultline.history;

import java.util.Arrays;

/**
 * Numbers lists from 0, each as a shorter list and one more element. The empty list of key {@code
 * k} is {@code ~k}. Nearly every list has one extension only, which is found without hashing.
 */
final class ListTrie {
  private static final int[] EMPTY = {};

  private int[] prefixes = EMPTY;
  private int[] lasts = EMPTY;

  /** By list: its first extension, or 0. */
  private int[] children = EMPTY;

  private int size;

  /** All other extensions. */
  private final LongIntMap branches = new LongIntMap();

  int extend(int list, int element) {
    if (list >= 0) {
      int child = children[list];
      if (child != 0 && lasts[child] == element) {
        return child;
      }
    }
    return branch(list, element);
  }

  private int branch(int list, int element) {
    if (list >= 0 && children[list] == 0) {
      children[list] = size;
    } else {
      int known = branches.getOrPut(LongIds.pair(list, element), size);
      if (known < size) {
        return known;
      }
    }
    if (size == lasts.length) {
      grow(size + size / 2 + 8);
    }
    prefixes[size] = list;
    lasts[size] = element;
    return size++;
  }

  private void grow(int length) {
    prefixes = Arrays.copyOf(prefixes, length);
    lasts = Arrays.copyOf(lasts, length);
    children = Arrays.copyOf(children, length);
  }

  int size() {
    return size;
  }

  int prefix(int list) {
    return prefixes[list];
  }

  int last(int list) {
    return lasts[list];
  }

  int[] prefixes() {
    return Arrays.copyOf(prefixes, size);
  }

  int[] lasts() {
    return Arrays.copyOf(lasts, size);
  }
}
