/**
 * Heartbeat and Emergent Leader: nodes gossip heartbeats, each derives the leader from the members
 * that it takes for alive, and the leader assigns partitions. Start with {@link
 * dev.faultline.targets.gossip.GossipNode}.
 */
@NullMarked
package dev.faultline.targets.gossip;

import org.jspecify.annotations.NullMarked;
