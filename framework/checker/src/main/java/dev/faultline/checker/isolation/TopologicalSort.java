package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Sorts a graph by a depth-first search along predecessors, or finds a shortest cycle in it. */
final class TopologicalSort {
  /** The search for a shorter cycle looks at so many edges more than the graph has. */
  private static final int EFFORT = 2_000_000;

  private final DependencyGraph graph;
  private final int[] order;
  private int sorted;

  /**
   * By node: 0 before it is reached, -1 while it is open, then one more than the root that reached
   * it. All nodes of a cycle have the same root.
   */
  private final int[] trees;

  /** Every cycle has one of these nodes. */
  private final BitSet onCycles = new BitSet();

  private final IntList stack = new IntList();

  /** Sorts so that these nodes keep their order, except that a predecessor is moved forward. */
  TopologicalSort(DependencyGraph graph, int... preferred) {
    this.graph = graph;
    order = new int[graph.nodeCount()];
    trees = new int[order.length];
    for (int node : preferred) {
      visit(node);
    }
    for (int node = 0; node < order.length; node++) {
      visit(node);
    }
  }

  private void visit(int root) {
    if (trees[root] != 0) {
      return;
    }
    int node = root;
    int edge = graph.first(node);
    trees[node] = -1;
    while (true) {
      if (edge == NONE) {
        trees[node] = root + 1;
        order[sorted++] = node;
        if (node == root) {
          return;
        }
        edge = stack.pop();
        node = stack.pop();
        continue;
      }
      int source = graph.source(edge);
      edge = graph.next(edge);
      if (trees[source] == 0) {
        stack.add(node);
        stack.add(edge);
        node = source;
        edge = graph.first(node);
        trees[node] = -1;
      } else if (trees[source] < 0) {
        onCycles.set(source);
      }
    }
  }

  /** All nodes, each after its predecessors if there is no cycle. */
  int[] order() {
    return order;
  }

  /** The transactions of a shortest cycle; null if there is none. */
  @Nullable Violation violation() {
    int[] cycle = shortestCycle();
    Arrays.setAll(cycle, i -> graph.transaction(graph.source(cycle[i])));
    return cycle.length == 0 ? null : Violation.cycle(cycle);
  }

  /** The edges of the cycle with the fewest transactions that a linear effort finds, or none. */
  int[] shortestCycle() {
    if (onCycles.isEmpty()) {
      return new int[0];
    }
    CycleSearch search = new CycleSearch();
    for (int node = onCycles.nextSetBit(0);
        node >= 0 && search.length > 2 && search.effort < EFFORT + graph.edgeCount();
        node = onCycles.nextSetBit(node + 1)) {
      search.through(node);
    }
    return search.best.toArray();
  }

  /** Breadth-first searches in which only a step to another transaction counts. */
  private final class CycleSearch {
    private final int[] reachedFrom = IntList.none(order.length);
    private final int[] edges = new int[order.length];
    private final int[] successors = new int[order.length];
    private final IntList best = new IntList();
    private int length = Integer.MAX_VALUE;
    private long effort;

    void through(int start) {
      IntList near = new IntList();
      IntList far = new IntList();
      expand(start, start, near, far);
      for (int distance = 0; distance < length && near.size() + far.size() > 0; distance++) {
        while (near.size() > 0) {
          int edge = near.pop();
          int successor = near.pop();
          int node = graph.source(edge);
          if (reachedFrom[node] != start) {
            reachedFrom[node] = start;
            edges[node] = edge;
            successors[node] = successor;
            if (node == start) {
              keep(start, distance);
              return;
            }
            expand(start, node, near, far);
          }
        }
        IntList empty = near;
        near = far;
        far = empty;
      }
    }

    private void expand(int start, int node, IntList near, IntList far) {
      for (int edge = graph.first(node); edge != NONE; edge = graph.next(edge)) {
        effort++;
        int source = graph.source(edge);
        if (trees[source] == trees[start] && reachedFrom[source] != start) {
          int transaction = graph.transaction(source);
          IntList queue =
              transaction == NONE || transaction == graph.transaction(node) ? near : far;
          queue.add(node);
          queue.add(edge);
        }
      }
    }

    private void keep(int start, int distance) {
      length = distance;
      best.truncate(0);
      int node = start;
      do {
        best.add(edges[node]);
        node = successors[node];
      } while (node != start);
    }
  }
}
