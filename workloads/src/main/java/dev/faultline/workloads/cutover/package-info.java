/**
 * Reads, writes and scans while an operator hands keys from one owner to another. Start with {@link
 * dev.faultline.workloads.cutover.CutoverWorkload}.
 */
@NullMarked
package dev.faultline.workloads.cutover;

import org.jspecify.annotations.NullMarked;
