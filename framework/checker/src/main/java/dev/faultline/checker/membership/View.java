package dev.faultline.checker.membership;

import dev.faultline.checker.HistoryMutation;
import dev.faultline.checker.Witness;
import dev.faultline.history.History;
import dev.faultline.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a node answered to {@code view}; true of some instant of the operation.
 *
 * @param alive the members that it does not suspect
 * @param heartbeats by member, {@code [incarnation, sequence]}; empty if it does not tell
 */
record View(
    Operation op, String node, List<?> alive, @Nullable Object leader, Map<?, ?> heartbeats) {
  static boolean answered(Operation op) {
    return op.ok() && op.f().equals("view");
  }

  /** Null unless the operation is an answered view of the right shape. */
  static @Nullable View of(Operation op) {
    String node = op.node();
    if (answered(op)
        && node != null
        && op.output() instanceof Map<?, ?> answer
        && answer.get("alive") instanceof List<?> alive) {
      return new View(
          op,
          node,
          alive,
          answer.get("leader"),
          answer.get("heartbeats") instanceof Map<?, ?> told ? told : Map.of());
    }
    return null;
  }

  long from() {
    return op.invokeTime();
  }

  long to() {
    return op.returnTime();
  }

  boolean suspects(String member) {
    return !member.equals(node) && !alive.contains(member);
  }

  Witness.Step step(@Nullable String remark) {
    return Witness.Step.of(
        op, "view: leader " + (leader == null ? "none" : leader) + ", alive " + alive, remark);
  }

  /** The history in which this view had another value in one field. */
  History with(History history, String field, Object value) {
    Map<Object, @Nullable Object> answer =
        new LinkedHashMap<>((Map<?, ?>) Objects.requireNonNull(op.output()));
    answer.put(field, value);
    return HistoryMutation.answering(history, Map.of(op, answer));
  }
}
