/**
 * A correct implementation of most standard workloads' objects, to test workloads, checkers and
 * faults. One node keeps the objects in memory with a journal, and the others forward to it. It is
 * simple enough to be obviously correct, so a violation found in it is an error elsewhere. Each
 * variant with a defect is found by one workload. Start with {@link
 * dev.faultline.targets.reference.ReferenceNode}.
 */
@NullMarked
package dev.faultline.targets.reference;

import org.jspecify.annotations.NullMarked;
