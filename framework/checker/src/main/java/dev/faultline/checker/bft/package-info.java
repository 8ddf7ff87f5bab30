/**
 * Checkers of state machine replication with Byzantine replicas. Start with {@link
 * dev.faultline.checker.bft.BftFactory}; {@code docs/checkers.md} defines the events and rules.
 * Each takes time linear in the number of events, and none uses the order of events of different
 * nodes.
 *
 * @see "Castro, Liskov: Practical Byzantine Fault Tolerance, OSDI 1999"
 */
@NullMarked
package dev.faultline.checker.bft;

import org.jspecify.annotations.NullMarked;
