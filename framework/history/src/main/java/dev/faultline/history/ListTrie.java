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

  /** All other extensions, and by the number of each its list. */
  private final LongIds branches = new LongIds();

  private int[] branchLists = EMPTY;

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
      int known = branches.size();
      int branch = branches.id(LongIds.pair(list, element));
      if (branch < known) {
        return branchLists[branch];
      }
      if (branch == branchLists.length) {
        branchLists = Arrays.copyOf(branchLists, 2 * branch + 4);
      }
      branchLists[branch] = size;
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
