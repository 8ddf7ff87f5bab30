/** Tests of the rules of a crawl, with written histories. */
@NullMarked
package dev.faultline.checker.crawl;

import org.jspecify.annotations.NullMarked;
