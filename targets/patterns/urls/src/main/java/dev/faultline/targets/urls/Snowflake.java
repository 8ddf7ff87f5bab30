package dev.faultline.targets.urls;

/**
 * Makes codes without asking anybody: a tick of the wall clock, a sequence number within the tick,
 * and the worker's id, in base 36. Tick and sequence number have fixed widths, so different parts
 * make different codes.
 */
final class Snowflake {
  private static final int RADIX = 36;
  private static final long TICK_NANOS = 10_000_000;
  private static final int TICK_DIGITS = 8;

  private final long worker;
  private final Defect defect;
  private long tick = -1;
  private int sequence;

  /**
   * @param worker an id that no other process has or had
   */
  Snowflake(long worker, Defect defect) {
    this.worker = worker;
    this.defect = defect;
  }

  /** A clock that has gone back is ignored: the last tick is used, and then those after it. */
  String next(long wall) {
    long now = Math.max(0, wall / TICK_NANOS);
    if (now > tick || (now < tick && defect == Defect.SNOWFLAKE_NO_GUARD)) {
      tick = now;
      sequence = 0;
    } else if (++sequence == RADIX) {
      tick++;
      sequence = 0;
    }
    String time = Long.toString(tick, RADIX);
    return "0".repeat(TICK_DIGITS - time.length())
        + time
        + Integer.toString(sequence, RADIX)
        + Long.toString(worker, RADIX);
  }
}
