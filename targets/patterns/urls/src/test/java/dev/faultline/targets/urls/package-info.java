/** Tests of the target {@code urls}. */
@NullMarked
package dev.faultline.targets.urls;

import org.jspecify.annotations.NullMarked;
