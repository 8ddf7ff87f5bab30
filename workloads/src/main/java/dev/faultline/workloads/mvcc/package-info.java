/** The workload {@code mvcc}. Start with {@link dev.faultline.workloads.mvcc.MvccWorkload}. */
@NullMarked
package dev.faultline.workloads.mvcc;

import org.jspecify.annotations.NullMarked;
