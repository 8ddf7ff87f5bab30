package dev.faultline.spec;

import java.time.Duration;

/** How far a plan can take a wall clock from the true time. */
final class ClockOffsets {
  private ClockOffsets() {}

  /** An upper bound: faults add up if they may hit one node at the same time. */
  static Duration largest(FaultPlan plan) {
    Duration largest = Duration.ZERO;
    for (Fault fault : plan.faults()) {
      if (fault instanceof Fault.Clock clock) {
        Duration sum = Duration.ZERO;
        for (Fault other : plan.faults()) {
          if (other instanceof Fault.Clock also && mayBeActiveAtStart(also, clock)) {
            sum = sum.plus(offset(also));
          }
        }
        largest = sum.compareTo(largest) > 0 ? sum : largest;
      }
    }
    return largest;
  }

  private static Duration offset(Fault.Clock clock) {
    long ppm = clock.freeze() ? 1_000_000 : Math.abs(clock.driftPpm());
    return clock.offset().abs().plusNanos(clock.lasting().toMillis() * ppm);
  }

  private static boolean mayBeActiveAtStart(Fault.Clock active, Fault.Clock starting) {
    if (isId(active.node()) && isId(starting.node()) && !active.node().equals(starting.node())) {
      return false;
    }
    if (active.from() instanceof Anchor.At from && starting.from() instanceof Anchor.At start) {
      Duration since = start.at().minus(from.at());
      return !since.isNegative() && since.compareTo(active.lasting()) <= 0;
    }
    return true;
  }

  private static boolean isId(String node) {
    return !node.startsWith("$") && !node.startsWith("role:") && !node.equals("*");
  }
}
