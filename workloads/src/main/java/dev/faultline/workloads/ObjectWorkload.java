package dev.faultline.workloads;

import dev.faultline.harness.Workload;
import dev.faultline.harness.gen.Generator;
import dev.faultline.harness.gen.Generators;
import java.time.Duration;
import java.util.List;

/**
 * A workload whose clients all do the same: they call shared objects, such as queues or counters,
 * at a rate. A subclass says which operations there are and how they are judged.
 */
public abstract class ObjectWorkload implements Workload {
  private static final int CLIENTS_PER_NODE = 2;
  private static final double RATE = 100;

  /** Operations a second over all clients, unless another rate is asked for. */
  protected double rate() {
    return RATE;
  }

  /** Clients of each node, unless another number is asked for. */
  protected int clientsPerNode(Plan plan) {
    return CLIENTS_PER_NODE;
  }

  /** Makes one operation after another; the pace is added. */
  protected abstract Generators.Maker operations(Plan plan);

  /**
   * What a client does, until each was ok, to show that the system serves it.
   *
   * @param client its place among all clients, from 0
   */
  protected abstract List<Generators.Maker> progress(Plan plan, int client);

  @Override
  public final List<ClientSpec> clients(Plan plan) {
    return WorkloadSupport.clients(plan, clientsPerNode(plan), "worker");
  }

  @Override
  public Generator generator(Plan plan) {
    return WorkloadSupport.loaded(
        plan, id() + "/pace", rate(), Generators.ops(id(), operations(plan)));
  }

  @Override
  public final Generator progressGenerator(Plan plan) {
    return WorkloadSupport.eachUntilOk(
        clients(plan), id() + "/progress", client -> progress(plan, client));
  }

  @Override
  public final Duration deadline(Plan plan, String f) {
    return WorkloadSupport.patience(plan);
  }
}
