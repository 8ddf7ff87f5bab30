/**
 * Apache Cassandra in containers, through its Java driver. Start with {@link
 * dev.faultline.targets.cassandra.CassandraTarget}.
 */
@NullMarked
package dev.faultline.targets.cassandra;

import org.jspecify.annotations.NullMarked;
