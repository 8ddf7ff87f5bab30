package dev.faultline.harness.plan;

import dev.faultline.harness.Deployment;
import dev.faultline.harness.Deployment.Image;
import dev.faultline.harness.Deployment.NodeSpec;
import dev.faultline.spec.Fault;
import dev.faultline.spec.FaultPlan;
import dev.faultline.spec.Unsynced;

/** Real systems' nodes whose disks a plan troubles: they get disks of their own. */
final class OwnDisks {
  private OwnDisks() {}

  static Deployment given(Deployment deployment, FaultPlan plan) {
    return plan.faults().stream().noneMatch(OwnDisks::troubles)
        ? deployment
        : deployment.of(
            deployment.nodes().stream()
                .map(node ->
                    node.launch() instanceof Image image
                        ? new NodeSpec(node.id(), node.role(), image.onDiskOfItsOwn())
                        : node)
                .toList());
  }

  /** Whether a node is a container without a directory of data. */
  static boolean lacksDisk(NodeSpec node) {
    return node.launch() instanceof Image image && image.data().isEmpty();
  }

  static boolean troubles(Fault fault) {
    return fault instanceof Fault.Disk
        || (fault instanceof Fault.Kill kill && kill.disk() != Unsynced.KEEP_PREFIX);
  }
}
