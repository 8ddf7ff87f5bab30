/**
 * A queue that refuses producers between two water marks. Start with {@link
 * dev.faultline.workloads.flowcontrol.FlowControlWorkload}.
 */
@NullMarked
package dev.faultline.workloads.flowcontrol;

import org.jspecify.annotations.NullMarked;
