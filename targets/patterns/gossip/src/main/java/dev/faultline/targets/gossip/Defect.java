package dev.faultline.targets.gossip;

import java.util.Arrays;

/** The points at which broken variants differ from the correct one, each at exactly one. */
enum Defect {
  NONE("correct", "heartbeats with incarnations, timed by the receiver's monotonic clock"),
  PHI_BELL("phi-bell", "phi comes from the bell curve, not its tail: it is high after a heartbeat"),
  WALL_CLOCK_DETECTOR("wall-clock-detector", "silence is measured by the wall clock"),
  COMPARE_REMOTE_CLOCK(
      "compare-remote-clock", "only a member whose own timestamp looks recent may lead"),
  NO_RESOLVER("no-resolver", "claims the majority form, but a leader assigns without a majority"),
  NO_INCARNATION("no-incarnation", "heartbeats are compared by their sequence number alone");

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
        .orElseThrow(() -> new IllegalArgumentException("gossip has no variant '" + variant + "'"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }
}
