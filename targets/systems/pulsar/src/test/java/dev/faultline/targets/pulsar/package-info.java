@NullMarked
package dev.faultline.targets.pulsar;

import org.jspecify.annotations.NullMarked;
