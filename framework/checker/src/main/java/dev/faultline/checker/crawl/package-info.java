/**
 * Checkers of a web crawler, by what its origin has served and what its frontier has stored. Start
 * with {@link dev.faultline.checker.crawl.CrawlFactory}; {@code docs/checkers.md} defines the
 * rules.
 */
@NullMarked
package dev.faultline.checker.crawl;

import org.jspecify.annotations.NullMarked;
