/**
 * The patterns Circuit Breaker, Service Mesh, Fault Tolerance, and flow control by water marks.
 * {@link dev.faultline.targets.sidecar.Proxy} guards two backends for its callers, and {@link
 * dev.faultline.targets.sidecar.Buffer} is the queue with water marks. {@link
 * dev.faultline.targets.sidecar.SidecarTarget} defines how they are tested.
 */
@NullMarked
package dev.faultline.targets.sidecar;

import org.jspecify.annotations.NullMarked;
