/**
 * Checkers of who owns a key under which epoch. Start with {@link
 * dev.faultline.checker.ownership.OwnershipFactory}; {@code docs/checkers.md} defines the rules.
 */
@NullMarked
package dev.faultline.checker.ownership;

import org.jspecify.annotations.NullMarked;
