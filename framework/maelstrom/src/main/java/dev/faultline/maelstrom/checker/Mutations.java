package dev.faultline.maelstrom.checker;

import dev.faultline.checker.HistoryMutation;
import dev.faultline.history.Operation;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Mistakes that are planted into a history by changing one answer. */
final class Mutations {
  private Mutations() {}

  /**
   * @param where the operations whose answer may be changed, of those that were ok
   */
  static HistoryMutation answering(
      String what, Predicate<Operation> where, Function<Operation, Object> wrong) {
    return new HistoryMutation(
        what,
        (history, random) -> {
          Operation op =
              HistoryMutation.pick(history.operations(o -> o.ok() && where.test(o)), random);
          return op == null
              ? null
              : HistoryMutation.answering(history, Map.of(op, wrong.apply(op)));
        });
  }
}
