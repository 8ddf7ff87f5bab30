/** Tests of the rules of proxies and of availability, with written histories. */
@NullMarked
package dev.faultline.checker.resilience;

import org.jspecify.annotations.NullMarked;
