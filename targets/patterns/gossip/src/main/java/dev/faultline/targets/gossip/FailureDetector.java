package dev.faultline.targets.gossip;

/** Decides how long one member may be silent. Times are nanoseconds. */
interface FailureDetector {
  /** Whether the member is suspected so long after its last heartbeat. */
  boolean suspects(long silence);

  /** A heartbeat arrived so long after the one before. */
  default void arrived(long gap) {}

  static FailureDetector of(Settings settings) {
    long timeout = settings.timeout().toNanos();
    return settings.phi()
        ? new PhiAccrual(settings.interval(), settings.defect())
        : silence -> silence > timeout;
  }
}
