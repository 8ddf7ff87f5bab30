/**
 * Apache Pulsar in containers, through its Java client. Start with {@link
 * dev.faultline.targets.pulsar.PulsarTarget}.
 */
@NullMarked
package dev.faultline.targets.pulsar;

import org.jspecify.annotations.NullMarked;
