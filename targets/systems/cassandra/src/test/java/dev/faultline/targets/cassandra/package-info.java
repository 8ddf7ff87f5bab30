@NullMarked
package dev.faultline.targets.cassandra;

import org.jspecify.annotations.NullMarked;
