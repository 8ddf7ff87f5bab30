package dev.faultline.targets.hlc;

import org.jspecify.annotations.Nullable;

/**
 * Issues timestamps that increase along every chain of events and messages, whatever the wall
 * clocks do. All times are milliseconds.
 *
 * @see "Kulkarni et al.: Logical Physical Clocks, OPODIS 2014"
 */
final class HybridClock {
  private final Defect defect;
  private final long maxOffset;
  private Timestamp last;

  /** A clock that resumes at a bound, which is above the time of all that it has issued. */
  HybridClock(Defect defect, long maxOffset, long bound) {
    this.defect = defect;
    this.maxOffset = maxOffset;
    this.last = new Timestamp(bound, 0);
  }

  /** Whether to refuse a message, so that one wrong wall clock does not move all clocks ahead. */
  boolean isTooFarAhead(long physical, Timestamp received) {
    return defect != Defect.NO_MAX_OFFSET && received.time() - physical > maxOffset;
  }

  /**
   * The timestamp of an event; null if the counter is used up, until the time has advanced.
   *
   * @param physical what the wall clock reads
   * @param received the timestamp of the message; {@link Timestamp#ZERO} without one
   */
  @Nullable Timestamp next(long physical, Timestamp received) {
    Timestamp remote = defect == Defect.NO_RECEIVE_MERGE ? Timestamp.ZERO : received;
    long time =
        defect == Defect.WALL_CLOCK_LWW
            ? physical
            : Math.max(physical, Math.max(last.time(), remote.time()));
    long counter = Math.max(counterAfter(last, time), counterAfter(remote, time));
    if (defect == Defect.NOW_WINS_TIE && time == physical) {
      counter = 0;
    }
    if (defect == Defect.COUNTER_WRAP) {
      counter &= 0b11;
    }
    if (counter > Timestamp.MAX_COUNTER) {
      return null;
    }
    last = new Timestamp(time, counter);
    return last;
  }

  private static long counterAfter(Timestamp earlier, long time) {
    return earlier.time() == time ? earlier.counter() + 1 : 0;
  }
}
