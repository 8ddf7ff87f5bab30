package dev.faultline.targets.sidecar;

/** The variants. Each broken one differs from the correct one in the one place that names it. */
enum Defect {
  CORRECT,
  HALF_OPEN_UNBOUNDED,
  WALL_CLOCK_RESET,
  RETRY_NON_IDEMPOTENT,
  DEADLINE_NOT_PROPAGATED,
  ACCEPT_OLDER_CONFIG,
  STALE_ENDPOINT,
  FAIL_CLOSED,
  SINGLE_THRESHOLD,
  NEGATIVE_LOW,
  LOST_WAKEUP
}
