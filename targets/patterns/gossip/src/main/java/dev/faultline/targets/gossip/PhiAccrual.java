package dev.faultline.targets.gossip;

import java.util.Arrays;

/**
 * Turns silence into a level of suspicion: phi is -log10 of the chance that a heartbeat comes even
 * later, if gaps are normally distributed like the recent ones. Regular heartbeats are given up
 * after about 4 intervals, irregular ones after 3.5 to 5.7.
 *
 * @see "Hayashibara, Défago, Yared, Katayama: The φ Accrual Failure Detector, SRDS 2004"
 */
final class PhiAccrual implements FailureDetector {
  private static final double THRESHOLD = 8;
  private static final int WINDOW = 16;

  /** So many heartbeats may be lost before phi begins to rise. */
  private static final double ACCEPTABLE_PAUSE = 2;

  /** Without a minimum, perfectly regular heartbeats would make the slightest delay a failure. */
  private static final double MIN_DEVIATION = 0.2;

  private final double interval;
  private final Defect defect;

  /** The recent gaps; they, their mean and their deviation are counted in intervals. */
  private final double[] gaps = new double[WINDOW];

  private int next;
  private double mean = 1;
  private double deviation = MIN_DEVIATION;

  PhiAccrual(long interval, Defect defect) {
    this.interval = (double) interval;
    this.defect = defect;
    Arrays.fill(gaps, 1);
  }

  @Override
  public void arrived(long gap) {
    // An outage, or the burst after it, must not move the time of the next detection out of bounds.
    gaps[next] = Math.clamp(gap / interval, 0.5, 1.5);
    next = (next + 1) % WINDOW;
    double sum = 0;
    double squares = 0;
    for (double one : gaps) {
      sum += one;
      squares += one * one;
    }
    mean = sum / WINDOW;
    deviation = Math.sqrt(Math.max(MIN_DEVIATION * MIN_DEVIATION, squares / WINDOW - mean * mean));
  }

  @Override
  public boolean suspects(long silence) {
    return phi(silence) > THRESHOLD;
  }

  /** Near zero after a heartbeat, and never decreasing during silence. */
  double phi(long silence) {
    double z = (silence / interval - mean - ACCEPTABLE_PAUSE) / deviation;
    return -StrictMath.log10(defect == Defect.PHI_BELL ? StrictMath.exp(-z * z / 2) : tail(z));
  }

  /** The logistic approximation of the standard normal distribution's upper tail. */
  private static double tail(double z) {
    return 1 / (1 + StrictMath.exp(z * (1.5976 + 0.070566 * z * z)));
  }
}
