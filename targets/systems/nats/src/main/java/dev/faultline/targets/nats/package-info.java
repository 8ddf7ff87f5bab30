/** NATS JetStream in containers. Start with {@link dev.faultline.targets.nats.NatsTarget}. */
@NullMarked
package dev.faultline.targets.nats;

import org.jspecify.annotations.NullMarked;
