package dev.faultline.checker.bft;

import dev.faultline.checker.Budget;
import dev.faultline.checker.Checker;
import dev.faultline.checker.HistoryMutation;
import dev.faultline.checker.Property;
import dev.faultline.checker.Verdict;
import dev.faultline.history.History;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client accepts a result only from f + 1 different replicas, and it is the result that correct
 * replicas computed. A wrong result is reported first, since it shows the harm. An execution that
 * nobody reports proves nothing: its event may be late or lost. Examined are the accepted results.
 */
final class ReplyQuorum implements Checker {
  static final Property PROPERTY =
      new Property("bft.reply-quorum", "clients accept only true results, from f + 1 replicas");

  private final long f;

  ReplyQuorum(long f) {
    this.f = f;
  }

  @Override
  public Property property() {
    return PROPERTY;
  }

  @Override
  public List<HistoryMutation> mutations() {
    return BftMutations.replies(f);
  }

  @Override
  public Verdict check(History history, Budget budget) {
    Map<@Nullable Object, BftEvent> executed =
        BftEvent.byRequest(BftEvent.executedRequests(history));
    List<BftEvent> results = BftEvent.all(history, BftEvent.ACCEPTED);
    results.removeIf(accepted -> !(accepted.fact("replicas") instanceof List<?>));
    for (BftEvent accepted : results) {
      BftEvent execution = executed.get(accepted.request());
      if (execution != null && accepted.contradicts(execution, "result")) {
        return BftEvent.invalid(
            "wrong-result",
            "%s accepted %s as the result of %s, but the correct replica %s computed %s."
                .formatted(
                    accepted.node(),
                    accepted.result(),
                    execution.subject(),
                    execution.node(),
                    execution.result()),
            execution.step(null),
            accepted.step(execution.node() + " computed " + execution.result()));
      }
    }
    for (BftEvent accepted : results) {
      if (accepted.replicas().size() <= f) {
        return BftEvent.invalid(
            "too-few-replies",
            "%s accepted a result of %s with %d of the %d matching replies that it needs."
                .formatted(accepted.node(), accepted.subject(), accepted.replicas().size(), f + 1),
            accepted.step("too few to include a correct replica for certain"));
      }
    }
    return new Verdict.Valid(results.size());
  }
}
