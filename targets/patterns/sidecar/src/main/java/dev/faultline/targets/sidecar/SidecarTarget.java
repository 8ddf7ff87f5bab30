package dev.faultline.targets.sidecar;

import dev.faultline.harness.CompositeTarget;

/** What a proxy does for a service, as something to test. */
public final class SidecarTarget extends CompositeTarget {
  static final String ID = "sidecar";

  public SidecarTarget() {
    super(new ProxyPart(), new BufferPart());
  }

  @Override
  public String summary() {
    return "a proxy with circuit breakers and retries, two backends and a control plane; flow control";
  }
}
