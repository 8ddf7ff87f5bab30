package dev.faultline.checker.isolation;

import dev.faultline.checker.Budget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which of all levels a history has. Most follow from others, or from another's counterexample. */
final class Survey {
  private final Analysis analysis;
  private final List<IsolationLevel> levels;
  private final Set<IsolationLevel> holding = new HashSet<>();
  private final Map<IsolationLevel, Violation> broken = new HashMap<>();

  /** A survey of these levels, given from the weakest. */
  Survey(Analysis analysis, List<IsolationLevel> levels) {
    this.analysis = analysis;
    this.levels = levels;
  }

  /** Takes what a check of one level found. */
  void add(IsolationLevel level, @Nullable Violation violation) {
    if (violation == null) {
      levels.stream().filter(level::implies).forEach(holding::add);
    } else {
      levels.stream().filter(other -> other.implies(level)).forEach(l -> broken.put(l, violation));
    }
  }

  /** Decides the other levels, the strongest first; each may take half of the time that is left. */
  void complete(Budget budget) {
    for (IsolationLevel level : levels.reversed()) {
      if (isOpen(level)) {
        try {
          Budget share = budget.rest(0.5);
          Violation violation = analysis.check(level, share);
          add(level, violation);
          if (violation != null && violation.anomaly == null) {
            addWeaker(new Counterexample(analysis, level, violation, share), share);
          }
        } catch (Budget.Spent spent) {
          // The level stays open, unless a weaker one is broken.
        }
      }
    }
  }

  private void addWeaker(Counterexample example, Budget budget) {
    Analysis part = example.part();
    for (IsolationLevel level : levels) {
      if (isOpen(level) && part.check(level, budget) != null) {
        add(level, Violation.cycle(example.transactions()));
      }
    }
  }

  private boolean isOpen(IsolationLevel level) {
    return !holding.contains(level) && !broken.containsKey(level);
  }

  List<IsolationLevel> holding() {
    return levels.stream().filter(holding::contains).toList();
  }

  List<IsolationLevel> open() {
    return levels.stream().filter(this::isOpen).toList();
  }

  /** The levels that hold and follow from no other that does. */
  List<IsolationLevel> strongest() {
    List<IsolationLevel> strongest = new ArrayList<>();
    for (IsolationLevel level : holding().reversed()) {
      if (strongest.stream().noneMatch(other -> other.implies(level))) {
        strongest.add(level);
      }
    }
    return strongest.reversed();
  }

  /** The broken levels that imply no other broken one. */
  Map<IsolationLevel, Violation> weakestBroken() {
    Map<IsolationLevel, Violation> weakest = new LinkedHashMap<>();
    for (IsolationLevel level : levels) {
      Violation violation = broken.get(level);
      if (violation != null && weakest.keySet().stream().noneMatch(level::implies)) {
        weakest.put(level, violation);
      }
    }
    return weakest;
  }
}
