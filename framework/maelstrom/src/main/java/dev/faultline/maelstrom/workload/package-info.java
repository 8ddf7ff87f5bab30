/**
 * Maelstrom's workloads: the requests of each, what its answers mean, and how they are judged.
 * Start with {@link dev.faultline.maelstrom.workload.MaelstromWorkload}.
 */
@NullMarked
package dev.faultline.maelstrom.workload;

import org.jspecify.annotations.NullMarked;
