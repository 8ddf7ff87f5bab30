/** Tests of the target {@code cutover}. */
@NullMarked
package dev.faultline.targets.cutover;

import org.jspecify.annotations.NullMarked;
