package dev.faultline.targets.sidecar;

import dev.faultline.node.Clock;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker. Closed, it counts failures in a row. Open, it rejects every call for the reset
 * timeout. After that it is half-open: a few probes at a time pass, until enough have succeeded to
 * close it, or one fails and opens it again.
 */
final class Breaker {
  /**
   * What a breaker is configured with.
   *
   * @param reset nanoseconds
   */
  record Policy(long failures, long reset, long probes, long successes) {}

  /**
   * Lets one call pass.
   *
   * @param generation how often the breaker had opened or closed; a late result says nothing about
   *     the state after that
   */
  record Permit(long generation, boolean probe) {}

  private final Policy policy;
  private final Clock clock;
  private final Defect defect;
  private boolean closed = true;
  private long generation;
  private long openedAt;
  private long probing;

  /** Failures in a row while it is closed, successes while it is half-open. */
  private long count;

  Breaker(Policy policy, Clock clock, Defect defect) {
    this.policy = policy;
    this.clock = clock;
    this.defect = defect;
  }

  /** Null if the call is rejected. */
  @Nullable Permit admit() {
    if (closed) {
      return new Permit(generation, false);
    }
    boolean full = probing >= policy.probes() && defect != Defect.HALF_OPEN_UNBOUNDED;
    if (now() - openedAt < policy.reset() || full) {
      return null;
    }
    probing++;
    return new Permit(generation, true);
  }

  /** Takes the result of a call that has passed. */
  void record(Permit permit, boolean success) {
    probing -= permit.probe() ? 1 : 0;
    if (permit.generation() != generation) {
      return;
    }
    if (closed) {
      count = success ? 0 : count + 1;
      if (count >= policy.failures()) {
        change(false);
      }
    } else if (!success || ++count >= policy.successes()) {
      change(success);
    }
  }

  private void change(boolean close) {
    closed = close;
    openedAt = now();
    count = 0;
    generation++;
  }

  private long now() {
    return defect == Defect.WALL_CLOCK_RESET ? clock.wall() : clock.monotonic();
  }
}
