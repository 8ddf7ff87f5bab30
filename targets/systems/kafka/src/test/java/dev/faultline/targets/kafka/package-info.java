@NullMarked
package dev.faultline.targets.kafka;

import org.jspecify.annotations.NullMarked;
