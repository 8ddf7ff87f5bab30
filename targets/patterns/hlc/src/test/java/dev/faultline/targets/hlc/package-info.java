/** Tests of the target {@code hlc}. */
@NullMarked
package dev.faultline.targets.hlc;

import org.jspecify.annotations.NullMarked;
