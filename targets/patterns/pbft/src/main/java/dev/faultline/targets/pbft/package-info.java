/**
 * The pattern Byzantine Fault Tolerance, and four variants with a defect: registers replicated by
 * PBFT. {@link dev.faultline.targets.pbft.Replica} has the map of the protocol, {@link
 * dev.faultline.targets.pbft.Gateway} is its client, and {@link
 * dev.faultline.targets.pbft.Adversary} is what a faulty replica does. {@link
 * dev.faultline.targets.pbft.Defect} has the points at which the variants differ, and {@link
 * dev.faultline.targets.pbft.PbftTarget} defines how all of it is tested.
 */
@NullMarked
package dev.faultline.targets.pbft;

import org.jspecify.annotations.NullMarked;
