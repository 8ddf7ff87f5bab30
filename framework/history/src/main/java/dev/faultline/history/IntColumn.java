package dev.faultline.history;

import java.util.ArrayList;
import java.util.List;

/** Collects ints in blocks, so that growing copies nothing and leaves little unused. */
final class IntColumn {
  private static final int[] EMPTY = {};
  private static final int LARGEST_BLOCK = 1 << 16;
  private static final int MOST = 1 << 28;

  private final List<int[]> full = new ArrayList<>();
  private int[] block = EMPTY;
  private int used;
  private int before;

  void add(int value) {
    if (used == block.length) {
      nextBlock();
    }
    block[used++] = value;
  }

  private void nextBlock() {
    if (used > 0) {
      full.add(block);
    }
    before += used;
    if (before >= MOST) {
      throw new HistoryException(
          "more than %,d transactions or micro-operations; check a part with --until"
              .formatted(MOST));
    }
    block = new int[Math.clamp(before, 16, LARGEST_BLOCK)];
    used = 0;
  }

  int size() {
    return before + used;
  }

  /** All that was added; the column is empty afterwards. */
  int[] drain() {
    int[] all = new int[size()];
    int at = 0;
    for (int[] part : full) {
      System.arraycopy(part, 0, all, at, part.length);
      at += part.length;
    }
    System.arraycopy(block, 0, all, at, used);
    full.clear();
    block = EMPTY;
    used = 0;
    before = 0;
    return all;
  }
}
