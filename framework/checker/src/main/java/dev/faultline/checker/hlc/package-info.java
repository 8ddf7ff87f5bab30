/**
 * Checkers of hybrid logical clocks, and of stores that order versions by timestamps. Start with
 * {@link dev.faultline.checker.hlc.HlcFactory}, which lists them; {@code docs/checkers.md} defines
 * the events, the operations and the rules.
 *
 * <p>No rule uses the time of a line, or relates events of different nodes by their place in the
 * history. So events may be recorded late, and the last ones of an incarnation may be missing.
 */
@NullMarked
package dev.faultline.checker.hlc;

import org.jspecify.annotations.NullMarked;
