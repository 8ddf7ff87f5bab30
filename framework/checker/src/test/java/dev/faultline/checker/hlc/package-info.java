/** Tests of the rules of hybrid logical clocks and versioned stores, with written histories. */
@NullMarked
package dev.faultline.checker.hlc;

import org.jspecify.annotations.NullMarked;
