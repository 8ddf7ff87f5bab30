package dev.faultline.checker.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When nodes are known to have run. A busy machine stalls processes without any fault, and the
 * others then suspect them rightly. A node ran at some instant of each view, so it did not stall
 * for longer than from the invocation of one view to the return of the next.
 */
final class Responsiveness {
  private final long stall;

  /** By node: from the beginning of each stretch without a stall to its end. */
  private final Map<String, NavigableMap<Long, Long>> stretches = new HashMap<>();

  Responsiveness(List<View> views, long stall) {
    this.stall = stall;
    Map<String, View> last = new HashMap<>();
    for (View view : stall == 0 ? List.<View>of() : views) {
      View before = last.put(view.node(), view);
      NavigableMap<Long, Long> own = stretches.computeIfAbsent(view.node(), n -> new TreeMap<>());
      boolean continues = before != null && view.to() - before.from() <= stall;
      own.put(continues ? own.lastKey() : view.to(), view.to());
    }
  }

  boolean ran(String node, long from, long to) {
    if (stall == 0) {
      return true;
    }
    NavigableMap<Long, Long> own = stretches.get(node);
    Map.Entry<Long, Long> stretch = own == null ? null : own.floorEntry(from);
    return stretch != null && to <= stretch.getValue();
  }
}
