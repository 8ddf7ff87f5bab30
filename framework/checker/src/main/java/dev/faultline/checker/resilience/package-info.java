/**
 * Checkers of what a proxy does for its callers and backends: availability, circuit breakers,
 * retries, routing and flow control. Start with {@link
 * dev.faultline.checker.resilience.ResilienceFactory}; {@code docs/checkers.md} defines the rules.
 */
@NullMarked
package dev.faultline.checker.resilience;

import org.jspecify.annotations.NullMarked;
