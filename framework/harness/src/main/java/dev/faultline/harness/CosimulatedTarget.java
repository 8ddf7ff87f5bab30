package dev.faultline.harness;

import dev.faultline.spec.FaultPlan;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A target whose nodes are a user's processes, with the simulator as their network. It needs to be
 * told which program to run, so commands that go through all targets leave it out, and a run of it
 * has no faults unless some are asked for.
 */
public interface CosimulatedTarget extends Target {
  /**
   * The processes of one run; starts nothing yet.
   *
   * @param logs where the nodes' logs go, one directory each; null if they are not kept
   */
  Cosimulation cosimulation(
      Workload.Plan plan, Workload workload, FaultPlan faults, @Nullable Path logs);
}
