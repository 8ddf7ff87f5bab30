package dev.faultline.targets.sidecar;

/**
 * Allows retries as a share of the requests, so that they cannot multiply the load of backends that
 * are failing already.
 */
final class RetryBudget {
  private static final long RETRY = 100;

  private final long percent;
  private final long most;

  /** In hundredths of a retry. */
  private long balance;

  RetryBudget(long percent, long burst) {
    this.percent = percent;
    most = burst * RETRY;
    balance = most;
  }

  /** A request has come. */
  void deposit() {
    balance = Math.min(most, balance + percent);
  }

  /** Whether a retry is allowed; then it is counted. */
  boolean withdraw() {
    if (balance < RETRY) {
      return false;
    }
    balance -= RETRY;
    return true;
  }
}
