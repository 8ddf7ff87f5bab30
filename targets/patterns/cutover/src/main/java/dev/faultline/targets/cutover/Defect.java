package dev.faultline.targets.cutover;

/** The variants. Each broken one differs from the correct one in the one place that names it. */
enum Defect {
  CORRECT,
  NO_EPOCH_FENCE,
  BACKFILL_OVERWRITES,
  BOUNDARY_OVERLAP,
  SWITCH_NO_DRAIN,
  ROLLBACK_DROPS_GREEN
}
