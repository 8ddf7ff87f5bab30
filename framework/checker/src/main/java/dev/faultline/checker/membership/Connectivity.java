package dev.faultline.checker.membership;

import dev.faultline.history.Entry;
import dev.faultline.history.History;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Who certainly could hear whom, and who certainly could not. Nothing is known before time 0. */
final class Connectivity {
  private final Assumptions assumptions;
  private final List<String> members;
  private final List<Disturbance> disturbances;
  private final Responsiveness responsiveness;

  Connectivity(History history, List<View> views, Assumptions assumptions) {
    this.assumptions = assumptions;
    members = present(history, views, assumptions.members());
    disturbances = Disturbance.of(history, members);
    responsiveness = new Responsiveness(views, assumptions.stall());
  }

  /** A shrunk run has fewer nodes than its parameters name: those that never started are none. */
  private static List<String> present(History history, List<View> views, List<String> named) {
    if (named.isEmpty()) {
      return views.stream().map(View::node).distinct().sorted().toList();
    }
    Set<String> seen = new HashSet<>();
    for (Entry.Node event : history.nodeEvents()) {
      if (event.name().equals("started")) {
        seen.add(event.node());
      }
    }
    if (seen.isEmpty() || seen.containsAll(named)) {
      return named;
    }
    views.forEach(view -> seen.add(view.node()));
    return named.stream().filter(seen::contains).toList();
  }

  List<String> members() {
    return members;
  }

  /** The other members that the view's node could hear directly for the whole bound before it. */
  List<String> heard(View view) {
    long from = view.from() - assumptions.bound();
    int monitor = members.indexOf(view.node());
    if (from < 0 || monitor < 0 || !responsiveness.ran(view.node(), from, view.to())) {
      return List.of();
    }
    List<Disturbance> active = during(from, view.to());
    List<String> heard = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      if (i != monitor
          && timely(active, i, monitor)
          && responsiveness.ran(members.get(i), from, view.to())) {
        heard.add(members.get(i));
      }
    }
    return heard;
  }

  /** Both directions count: a detector may ping, and a reset ends a connection both ways. */
  private boolean timely(List<Disturbance> active, int one, int other) {
    long left = assumptions.delay();
    for (Disturbance fault : active) {
      if (fault.hits(one, other) || fault.hits(other, one)) {
        if (fault.kind != Disturbance.Kind.LATENCY || fault.delay() >= left) {
          return false;
        }
        left -= fault.delay();
      }
    }
    return true;
  }

  /** The settled group of a view's node; see {@link #group(View, View)}. */
  List<String> group(View view) {
    return group(view, view);
  }

  /**
   * The settled group of the later view's node: members that ran, all heard each other directly and
   * heard nobody else, from the bound before the earlier view to the end of both. No fault may have
   * begun or ended meanwhile, since that can set old heartbeats free. Empty if there is none.
   */
  List<String> group(View earlier, View later) {
    long from = earlier.from() - assumptions.bound();
    long to = Math.max(earlier.to(), later.to());
    int node = members.indexOf(later.node());
    if (from < 0 || node < 0) {
      return List.of();
    }
    List<Disturbance> active = during(from, to);
    for (Disturbance fault : active) {
      if (!fault.cutsThroughout(from, to)) {
        return List.of();
      }
    }
    List<String> group = senders(active, node);
    for (String member : group) {
      if (!responsiveness.ran(member, from, to)
          || !senders(active, members.indexOf(member)).equals(group)) {
        return List.of();
      }
    }
    return group;
  }

  private List<String> senders(List<Disturbance> cuts, int receiver) {
    if (cuts.isEmpty()) {
      return members;
    }
    List<String> senders = new ArrayList<>(members);
    for (Disturbance cut : cuts) {
      for (int i = 0; i < members.size(); i++) {
        if (cut.hits(i, receiver)) {
          senders.remove(members.get(i));
        }
      }
    }
    return senders;
  }

  /**
   * The start of the first fault that may have kept a member down, or cut its link to the view's
   * node, during the view; -1 if there is none.
   */
  long lostSince(String member, View view) {
    int subject = members.indexOf(member);
    int monitor = members.indexOf(view.node());
    for (Disturbance fault : disturbances) {
      boolean lost =
          fault.kind == Disturbance.Kind.DOWN
              ? fault.hits(subject, subject)
              : fault.kind == Disturbance.Kind.CUT && monitor >= 0 && fault.hits(subject, monitor);
      if (lost && fault.overlaps(view.from(), view.to())) {
        return fault.start;
      }
    }
    return -1;
  }

  private List<Disturbance> during(long from, long to) {
    List<Disturbance> active = new ArrayList<>();
    for (Disturbance fault : disturbances) {
      if (fault.overlaps(from, to)) {
        active.add(fault);
      }
    }
    return active;
  }
}
