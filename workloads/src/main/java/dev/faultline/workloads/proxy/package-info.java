/**
 * Requests through a proxy, judged by what its backends receive: {@link
 * dev.faultline.workloads.proxy.BreakerWorkload} for a circuit breaker, {@link
 * dev.faultline.workloads.proxy.MeshWorkload} for retries, deadlines and routing.
 */
@NullMarked
package dev.faultline.workloads.proxy;

import org.jspecify.annotations.NullMarked;
