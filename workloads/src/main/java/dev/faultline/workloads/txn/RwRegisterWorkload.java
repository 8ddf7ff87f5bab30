package dev.faultline.workloads.txn;

import dev.faultline.harness.Setup;
import dev.faultline.harness.Target.Option;
import java.util.List;

/**
 * Random transactions read and write registers, for stores that cannot append. A write hides the
 * value before it, so the checker has to find an order of the versions.
 */
public final class RwRegisterWorkload extends TransactionWorkload {
  @Override
  public String id() {
    return REGISTERS;
  }

  @Override
  public String summary() {
    return "read and write registers, in transactions";
  }

  @Override
  List<Option> sourceOptions() {
    return RandomTransactions.OPTIONS;
  }

  @Override
  Source source(Setup setup) {
    return RandomTransactions.of(change(), setup);
  }
}
