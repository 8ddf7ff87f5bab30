package dev.faultline.harness.plan;

import dev.faultline.spec.FaultKinds;
import org.jspecify.annotations.Nullable;

/** What can be done to a client that runs in a host of its own. */
public final class ClientFaults {
  private ClientFaults() {}

  /** Why a kind cannot be done to one; null if it can, where the environment can. */
  public static @Nullable String problem(String kind) {
    if (FaultKinds.covers("clock", kind)) {
      return "clients use the clock of the harness; name a node";
    }
    if (FaultKinds.covers("byzantine", kind)) {
      return "clients are trusted; name a replica";
    }
    return FaultKinds.covers("disk", kind) || kind.startsWith("kill.")
        ? "a client has no data on a disk; name a node"
        : null;
  }
}
