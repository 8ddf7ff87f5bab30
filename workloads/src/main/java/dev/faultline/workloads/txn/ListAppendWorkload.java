package dev.faultline.workloads.txn;

import dev.faultline.harness.Setup;
import dev.faultline.harness.Target.Option;
import java.util.List;

/**
 * Random transactions read lists and append to them. A list shows the order of all its versions, so
 * this workload reveals the most dependencies between transactions.
 */
public final class ListAppendWorkload extends TransactionWorkload {
  @Override
  public String id() {
    return LISTS;
  }

  @Override
  public String summary() {
    return "read lists and append to them, in transactions";
  }

  @Override
  List<Option> sourceOptions() {
    return RandomTransactions.OPTIONS;
  }

  @Override
  Source source(Setup setup) {
    return RandomTransactions.of(change(), setup);
  }

  @Override
  String change() {
    return MicroOperation.APPEND;
  }
}
