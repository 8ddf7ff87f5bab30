/**
 * Decides isolation levels of transactions. Start with {@link
 * dev.faultline.checker.isolation.IsolationChecker}.
 *
 * <p>{@code WriteIndex}, {@code Versions}, {@code ListOrder} and {@code Reads} infer who read from
 * whom. {@code Analysis} chooses the algorithm of a level: {@code AtomicVisibility}, {@code
 * CausalVisibility} or {@code VersionSearch}. {@code Counterexample} shrinks a violation, {@code
 * CycleProof} proves it again, and {@code WitnessBuilder} puts it into words.
 */
@NullMarked
package dev.faultline.checker.isolation;

import org.jspecify.annotations.NullMarked;
