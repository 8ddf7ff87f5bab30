@NullMarked
package dev.faultline.targets.kubernetes;

import org.jspecify.annotations.NullMarked;
