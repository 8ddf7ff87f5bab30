/**
 * Transactions over lists and registers; judged by an isolation level. Start with {@link
 * dev.faultline.workloads.txn.TransactionWorkload}.
 */
@NullMarked
package dev.faultline.workloads.txn;

import org.jspecify.annotations.NullMarked;
