package dev.faultline.targets.hlc;

import java.util.Arrays;

/** The variants. Each broken one differs from the correct one in the one place that names it. */
enum Defect {
  NONE("correct", "a hybrid logical clock with a maximum offset and a bound on disk"),
  WALL_CLOCK_LWW("wall-clock-lww", "the last write wins by the wall clock of its node"),
  NO_RECEIVE_MERGE("no-receive-merge", "the timestamp of a message does not move the clock"),
  NOW_WINS_TIE("now-wins-tie", "the counter is reset when the wall clock equals the highest time"),
  COUNTER_WRAP("counter-wrap", "the counter has two bits and wraps around"),
  COUNTER_IN_HIGH_BITS("counter-in-high-bits", "a packed timestamp has the counter above the time"),
  NO_PERSIST("no-persist", "a restarted clock begins at the wall clock, without a stored bound"),
  NO_MAX_OFFSET("no-max-offset", "a timestamp is accepted however far ahead it is");

  private final String variant;
  private final String summary;

  Defect(String variant, String summary) {
    this.variant = variant;
    this.summary = summary;
  }

  static Defect of(String variant) {
    return Arrays.stream(values())
        .filter(d -> d.variant.equals(variant))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("hlc has no variant '" + variant + "'"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }
}
