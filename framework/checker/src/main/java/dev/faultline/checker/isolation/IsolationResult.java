package dev.faultline.checker.isolation;

import dev.faultline.checker.Verdict;
import java.util.List;
import java.util.Map;

/**
 * A verdict on one level, and what else is known of the history.
 *
 * @param holding the other levels that were asked about and hold
 * @param strongest those of them that follow from no other
 * @param anomalies the weakest levels that are broken, each with the clause that breaks it
 * @param undecided the levels that were asked about in vain
 * @param inference how the order of writes was found, one sentence each
 */
public record IsolationResult(
    Verdict verdict,
    List<IsolationLevel> holding,
    List<IsolationLevel> strongest,
    Map<IsolationLevel, String> anomalies,
    List<IsolationLevel> undecided,
    List<String> inference) {
  static IsolationResult of(Verdict verdict, List<String> inference) {
    return new IsolationResult(verdict, List.of(), List.of(), Map.of(), List.of(), inference);
  }
}
