package dev.faultline.harness;

import java.util.Map;
import java.util.Set;

/**
 * A node of a simulation that runs outside of it, as the {@link Cosimulation} of its target.
 *
 * @param faults the kinds of faults that can be done to it
 * @param refusals by kind, why another one cannot, and the remedy
 */
public record Cosimulated(Set<String> faults, Map<String, String> refusals)
    implements Deployment.Launch {}
