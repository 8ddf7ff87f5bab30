package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import dev.faultline.checker.Budget;
import dev.faultline.checker.isolation.IsolationLevel.Base;
import dev.faultline.checker.isolation.IsolationLevel.Precedence;
import org.jspecify.annotations.Nullable;

/**
 * Decides levels of one history in which each value that was read tells its writer. What one level
 * has inferred is kept for the next.
 */
final class Analysis {
  final Writes writes;
  private @Nullable Reads reads;
  private @Nullable VersionChains chains;
  private @Nullable Analysis acknowledged;
  private int solvedPairs;

  Analysis(Writes writes) {
    this.writes = writes;
  }

  /**
   * Why a level is broken; null if it holds.
   *
   * @throws Budget.Spent if that was not decided in time
   */
  @Nullable Violation check(IsolationLevel level, Budget budget) {
    if (writes.garbage() != null) {
      return writes.garbage();
    }
    if (level.base() == Base.READ_UNCOMMITTED) {
      return readUncommitted(level.precedence());
    }
    if (reads().violation() != null) {
      return reads().violation();
    }
    return switch (level.base()) {
      case READ_COMMITTED -> knownCycle(level.precedence(), true);
      case MONOTONIC_ATOMIC_VIEW, READ_ATOMIC -> AtomicVisibility.check(reads(), level, budget);
      case CAUSAL -> CausalVisibility.check(reads(), level.precedence(), budget);
      default -> search(level, budget);
    };
  }

  private @Nullable Violation readUncommitted(Precedence precedence) {
    Violation found = writeCycle(precedence);
    return found == null ? null : judgedAt(Base.READ_UNCOMMITTED).writeCycle(precedence);
  }

  /**
   * What the violations of a level refer to. At read uncommitted a read proves no commit, so only
   * the elements of transactions that are ok count.
   */
  Analysis judgedAt(Base base) {
    if (base != Base.READ_UNCOMMITTED || writes.garbage() != null) {
      return this;
    }
    if (acknowledged == null) {
      acknowledged =
          new Analysis(new Writes(Projection.reading(writes, t -> t != NONE && writes.ok(t))));
    }
    return acknowledged;
  }

  private @Nullable Violation writeCycle(Precedence precedence) {
    Violation unordered = reads().lists.violation();
    return unordered != null ? unordered : knownCycle(precedence, false);
  }

  private @Nullable Violation knownCycle(Precedence precedence, boolean withReads) {
    DependencyGraph graph = new DependencyGraph(reads().versions, precedence, false);
    graph.addLists(reads().lists);
    if (withReads) {
      graph.addReads(reads());
    }
    return new TopologicalSort(graph).violation();
  }

  private @Nullable Violation search(IsolationLevel level, Budget budget) {
    if (chains().violation() != null) {
      return chains().violation();
    }
    Versions versions = reads().versions;
    DependencyGraph graph =
        new DependencyGraph(versions, level.precedence(), level.base() == Base.SNAPSHOT_ISOLATION);
    graph.addReads(reads());
    chains().addWrites(graph);
    if (level.base().implies(Base.SNAPSHOT_ISOLATION)) {
      chains().addAntiDependencies(graph);
    }
    TopologicalSort sort = new TopologicalSort(graph, versions.schedule());
    Violation found = sort.violation();
    if (found == null) {
      VersionSearch search = new VersionSearch(chains(), graph, sort.order(), level.base());
      found = search.run(budget);
      solvedPairs += search.variableCount();
    }
    return found;
  }

  /** How many pairs of writes the solver has ordered, over all levels so far. */
  int solvedPairs() {
    return solvedPairs;
  }

  Reads reads() {
    if (reads == null) {
      reads = new Reads(new Versions(writes));
    }
    return reads;
  }

  VersionChains chains() {
    if (chains == null) {
      chains = new VersionChains(reads());
    }
    return chains;
  }
}
