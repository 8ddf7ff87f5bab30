/**
 * Checkers of failure detectors and of convergence on a leader. They compare what nodes answered to
 * {@code view} with what the history says of faults. Start with {@link
 * dev.faultline.checker.membership.MembershipFactory}; {@code docs/checkers.md} defines the rules.
 */
@NullMarked
package dev.faultline.checker.membership;

import org.jspecify.annotations.NullMarked;
