@NullMarked
package dev.faultline.targets.postgres;

import org.jspecify.annotations.NullMarked;
