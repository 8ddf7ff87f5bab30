/** Tests of the target {@code gossip}. */
@NullMarked
package dev.faultline.targets.gossip;

import org.jspecify.annotations.NullMarked;
