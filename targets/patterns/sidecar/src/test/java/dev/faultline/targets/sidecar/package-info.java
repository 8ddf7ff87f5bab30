/** Tests of the target {@code sidecar}. */
@NullMarked
package dev.faultline.targets.sidecar;

import org.jspecify.annotations.NullMarked;
