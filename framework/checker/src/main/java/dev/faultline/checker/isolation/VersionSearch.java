package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import dev.faultline.checker.Budget;
import dev.faultline.checker.isolation.IsolationLevel.Base;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of the {@link VersionChains} of each key under which no forbidden cycle
 * arises. The problem is NP-complete (Papadimitriou, 1979; Biswas and Enea, 2019).
 *
 * <p>The constraints are those of a polygraph, as in Cobra, PolySI and Viper: of two chains, one
 * ends and is read before the other begins. They are not listed in advance. The search replays a
 * topological order of the known dependencies; where a chain begins too early, the {@link Solver}
 * orders that pair, and the replay goes on from the first node that moved.
 */
final class VersionSearch implements Solver.Theory {
  private final VersionChains chains;
  private final Versions versions;
  private final DependencyGraph graph;
  private final Base base;
  private final int[] nodes;
  private final DynamicOrder order;

  /** By node: its position in the first order, which wrong decisions have not disturbed. */
  private final int[] estimates;

  private final Solver solver = new Solver(this);
  private final Map<Long, Integer> variables = new HashMap<>();

  /** By literal: the chain that it puts first. */
  private final IntList firstChains = new IntList();

  /** By key: the chain that began last in the replay. By chain: the one that began before it. */
  private final int[] current;

  private final int[] previous;
  private final IntList sources = new IntList();
  private int replayed;

  /** Begins with a topological order, which is a solution once the search has found one. */
  VersionSearch(VersionChains chains, DependencyGraph graph, int[] nodes, Base base) {
    this.chains = chains;
    this.graph = graph;
    this.nodes = nodes;
    this.base = base;
    versions = chains.reads.versions;
    order = new DynamicOrder(graph, nodes, this::rewind);
    estimates = new int[nodes.length];
    Arrays.setAll(estimates, order::position);
    current = new int[versions.table.keyCount()];
    Arrays.setAll(current, key -> key);
    previous = IntList.none(versions.count());
  }

  @Nullable Violation run(Budget budget) {
    MissedWrites missed =
        base == Base.PARALLEL_SNAPSHOT_ISOLATION
            ? new MissedWrites(chains, graph, order, current, previous)
            : null;
    for (int step = 0; replayed < nodes.length && solver.violation() == null; step++) {
      budget.poll(step);
      int node = nodes[replayed];
      int literal = node < versions.table.size() ? unmet(node) : NONE;
      if (literal != NONE) {
        budget.poll();
        solver.decide(literal);
        continue;
      }
      advance(node);
      if (missed != null && node < versions.table.size() && missed.find(node)) {
        rewind(replayed - 1);
        forbid(missed.pairs(), missed.transactions());
      }
    }
    return solver.violation();
  }

  /** How many pairs of chains the solver had to order. */
  int variableCount() {
    return variables.size();
  }

  /**
   * The likelier order of two chains that overlap if a transaction commits now, or {@code NONE}.
   */
  private int unmet(int t) {
    for (int chain = versions.start(t); chain < versions.end(t); chain++) {
      int key = versions.key(chain);
      if (chains.begins(chain) && current[key] != key) {
        int last = chains.last(current[key]);
        boolean met = order.position(versions.writer(last)) < order.position(graph.begin(t));
        collectReaders(last);
        for (int i = 0; i < sources.size() && met; i++) {
          met = order.position(sources.get(i)) < replayed;
        }
        if (!met) {
          int literal = literal(current[key], chain);
          return overlap(current[key], chain) > overlap(chain, current[key])
              ? literal ^ 1
              : literal;
        }
      }
    }
    return NONE;
  }

  /** How far transactions have to move if one chain is to come before another. */
  private int overlap(int first, int second) {
    int last = chains.last(first);
    int end = estimates[versions.writer(last)];
    collectReaders(last);
    for (int i = 0; i < sources.size(); i++) {
      end = Math.max(end, estimates[sources.get(i)]);
    }
    return end - estimates[versions.writer(second)];
  }

  /** Those that have to begin before a version is overwritten. */
  private void collectReaders(int version) {
    sources.truncate(0);
    // Nobody read a version of a list that lies outside the initial chain.
    if (base.implies(Base.SNAPSHOT_ISOLATION) && !versions.writes.isList(versions.key(version))) {
      Groups readers = chains.reads.readers();
      for (int place = readers.start(version); place < readers.end(version); place++) {
        sources.add(graph.begin(readers.get(place)));
      }
    }
  }

  private void advance(int node) {
    replayed++;
    if (node < versions.table.size()) {
      for (int chain = versions.start(node); chain < versions.end(node); chain++) {
        if (chains.begins(chain)) {
          previous[chain] = current[versions.key(chain)];
          current[versions.key(chain)] = chain;
        }
      }
    }
  }

  private void rewind(int position) {
    while (replayed > position) {
      int node = nodes[--replayed];
      if (node < versions.table.size()) {
        for (int chain = versions.start(node); chain < versions.end(node); chain++) {
          if (chains.begins(chain)) {
            current[versions.key(chain)] = previous[chain];
          }
        }
      }
    }
  }

  /** Makes a conflict of pairs of chains that stand in this order now, and cannot all. */
  private void forbid(IntList pairs, int[] transactions) {
    int[] clause = new int[pairs.size() / 2];
    for (int i = 0; i < clause.length; i++) {
      int literal = literal(pairs.get(2 * i), pairs.get(2 * i + 1));
      if (!solver.isTrue(literal)) {
        solver.decide(literal);
        return;
      }
      clause[i] = literal ^ 1;
    }
    solver.resolve(new Solver.Clause(clause, transactions));
  }

  private int literal(int first, int second) {
    int low = Math.min(first, second);
    int high = Math.max(first, second);
    // An odd factor keeps pairs distinct, and spreads the hash codes of near numbers.
    long pair = ((long) low << 32 | high) * 0x9e3779b97f4a7c15L;
    Integer literal = variables.get(pair);
    if (literal == null) {
      literal = solver.addVariable();
      variables.put(pair, literal);
      firstChains.add(low);
      firstChains.add(high);
    }
    return first == low ? literal : literal + 1;
  }

  @Override
  public Solver.@Nullable Clause apply(int literal) {
    int last = chains.last(firstChains.get(literal));
    int overwriter = versions.writer(firstChains.get(literal ^ 1));
    collectReaders(last);
    Solver.Clause conflict = order.add(sources, overwriter, literal);
    if (conflict == null) {
      sources.truncate(0);
      sources.add(versions.writer(last));
      conflict = order.add(sources, graph.begin(overwriter), literal);
    }
    if (conflict != null) {
      order.remove(literal);
    }
    return conflict;
  }

  @Override
  public void retract(int literal) {
    order.remove(literal);
  }
}
