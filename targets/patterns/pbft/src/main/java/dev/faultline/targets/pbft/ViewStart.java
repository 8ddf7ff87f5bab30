package dev.faultline.targets.pbft;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What a view begins with. Its primary computes it from view changes, and each backup again. */
final class ViewStart {
  private ViewStart() {}

  /** The latest stable checkpoint. */
  static Statement checkpoint(List<Statement> changes) {
    return changes.stream()
        .map(Statement::first)
        .max(Comparator.comparingLong(Statement::sequence))
        .orElseThrow();
  }

  /**
   * For each sequence number from the checkpoint to the last prepared one: the request that was
   * prepared in the latest view, or none. A request that anybody has executed was prepared by f + 1
   * correct replicas, and one of them is among any 2f + 1.
   */
  static Map<Long, List<Statement>> requests(List<Statement> changes, Defect defect) {
    NavigableMap<Long, Statement> latest = new TreeMap<>();
    for (Statement change : changes) {
      for (Statement prepared : change.partsOf(Kind.PREPARED)) {
        latest.merge(prepared.sequence(), prepared.first(), (a, b) -> b.view() > a.view() ? b : a);
      }
    }
    Map<Long, List<Statement>> requests = new TreeMap<>();
    for (long n = checkpoint(changes).sequence() + 1; latest.ceilingKey(n) != null; n++) {
      Statement proposal = latest.get(n);
      requests.put(n, proposal != null && defect.keepsPrepared() ? proposal.parts() : List.of());
    }
    return requests;
  }
}
