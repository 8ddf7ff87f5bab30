package dev.faultline.harness.nemesis;

import dev.faultline.spec.Fault;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Something that the system itself offers; the proof is what the system then says of itself. */
final class AdminInjection implements Injection {
  private final Fault.Admin fault;
  private final String node;
  private final String target;
  private final Act act;
  private Proof proof = Proof.missing("not carried out");

  AdminInjection(Fault.Admin fault, String node, String target, Act act) {
    this.fault = fault;
    this.node = node;
    this.target = target;
    this.act = act;
  }

  /** Carries the action out, or takes it back; completes with what the system then says. */
  interface Act {
    CompletableFuture<Map<String, @Nullable Object>> carryOut(boolean begin);
  }

  @Override
  public Map<String, @Nullable Object> resolved() {
    return Injection.ofNode(fault.action() + " " + target, node);
  }

  /** It may be down for the while. */
  @Override
  public Set<String> exclusive() {
    return Set.of(node);
  }

  @Override
  public CompletableFuture<Void> apply() {
    return act.carryOut(true).thenApply(AdminInjection::seen).thenAccept(seen -> proof = seen);
  }

  @Override
  public CompletableFuture<Proof> prove() {
    return CompletableFuture.completedFuture(proof);
  }

  @Override
  public CompletableFuture<Proof> undo() {
    return act.carryOut(false).thenApply(AdminInjection::seen);
  }

  private static Proof seen(Map<String, @Nullable Object> facts) {
    return facts.isEmpty() ? Proof.missing("the system says nothing of it") : Proof.of(facts);
  }
}
