/**
 * Checkers of capabilities, such as valet keys and presigned URLs. Start with {@link
 * dev.faultline.checker.capability.CapabilityFactory}; {@code docs/checkers.md} defines the
 * operations and the rules. They read no node events and no tokens, so a token may have any format.
 */
@NullMarked
package dev.faultline.checker.capability;

import org.jspecify.annotations.NullMarked;
