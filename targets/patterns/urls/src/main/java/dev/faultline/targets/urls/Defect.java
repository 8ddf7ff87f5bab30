package dev.faultline.targets.urls;

/** The variants. Each broken one differs from the correct one in the one place that names it. */
enum Defect {
  CORRECT,
  SNOWFLAKE_NO_GUARD,
  WORKER_ID_REUSED,
  CHECK_THEN_INSERT,
  SEEN_BEFORE_ENQUEUE,
  ZOMBIE_DONE,
  REFCOUNT_RACE
}
