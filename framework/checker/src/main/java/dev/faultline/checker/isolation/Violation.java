package dev.faultline.checker.isolation;

import org.jspecify.annotations.Nullable;

/** The transactions at which a check found that a level is broken. */
final class Violation {
  /** Those of a cycle, or those that the anomaly names. */
  final int[] transactions;

  /** What is wrong with a read; null if it is a cycle. */
  final @Nullable ReadAnomaly anomaly;

  Violation(@Nullable ReadAnomaly anomaly, int... transactions) {
    this.anomaly = anomaly;
    this.transactions = transactions;
  }

  /** A cycle among these; {@code NONE} and repetitions among them mean nothing. */
  static Violation cycle(int... transactions) {
    return new Violation(null, transactions);
  }
}
