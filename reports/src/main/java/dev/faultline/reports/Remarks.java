package dev.faultline.reports;

import dev.faultline.harness.Cosimulation;
import dev.faultline.history.Entry;
import dev.faultline.history.History;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a run of a user's processes says about itself at its end, such as its figures. */
final class Remarks {
  private Remarks() {}

  /** A short label, and a sentence. */
  record Remark(String label, String text, Map<String, @Nullable Object> facts) {}

  static List<Remark> of(History history) {
    return history.nodeEvents().stream()
        .filter(e -> e.node().equals("harness") && e.name().equals(Cosimulation.REMARK))
        .map(Entry.Node::facts)
        .map(f -> new Remark(String.valueOf(f.get("label")), String.valueOf(f.get("text")), f))
        .toList();
  }
}
