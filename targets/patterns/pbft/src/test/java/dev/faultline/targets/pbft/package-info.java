/** Tests of the target, most of them in virtual time. */
@NullMarked
package dev.faultline.targets.pbft;

import org.jspecify.annotations.NullMarked;
