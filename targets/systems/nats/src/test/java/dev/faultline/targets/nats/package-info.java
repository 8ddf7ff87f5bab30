@NullMarked
package dev.faultline.targets.nats;

import org.jspecify.annotations.NullMarked;
