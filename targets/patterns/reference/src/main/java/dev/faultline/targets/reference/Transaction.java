package dev.faultline.targets.reference;

import dev.faultline.workloads.txn.MicroOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A transaction in progress. The writes among its finished steps are its write buffer. */
final class Transaction {
  final Call call;

  /** The number of commits that it sees. */
  final int snapshot;

  /** The number of commits at its first read of each key; only a broken variant looks at it. */
  final Map<String, Integer> firstReads = new TreeMap<>();

  private final List<MicroOperation> steps;
  private final List<MicroOperation> done = new ArrayList<>();

  Transaction(Call call, List<MicroOperation> steps, int snapshot) {
    this.call = call;
    this.steps = steps;
    this.snapshot = snapshot;
  }

  /** The steps that are still to do. */
  List<MicroOperation> remaining() {
    return steps.subList(done.size(), steps.size());
  }

  /** Finishes the next step; a read has its result. */
  void finish(MicroOperation step) {
    done.add(step);
  }

  List<?> result() {
    return MicroOperation.toJson(done);
  }

  List<String> readSet() {
    return done.stream()
        .filter(MicroOperation::isRead)
        .map(MicroOperation::key)
        .distinct()
        .toList();
  }

  List<String> writeSet() {
    return done.stream()
        .filter(step -> !step.isRead())
        .map(MicroOperation::key)
        .distinct()
        .toList();
  }

  /** The writes to a key so far, in their order. */
  List<MicroOperation> writes(String key) {
    return done.stream().filter(step -> !step.isRead() && step.key().equals(key)).toList();
  }

  boolean willWrite(String key) {
    return remaining().stream().anyMatch(step -> !step.isRead() && step.key().equals(key));
  }
}
