/**
 * Checkers of stores that name what they keep: short codes for URLs, and chunks by their content.
 * Start with {@link dev.faultline.checker.content.ContentFactory}; {@code docs/checkers.md} defines
 * the rules.
 */
@NullMarked
package dev.faultline.checker.content;

import org.jspecify.annotations.NullMarked;
