package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import dev.faultline.checker.Budget;
import dev.faultline.checker.isolation.IsolationLevel.Precedence;
import dev.faultline.history.TransactionTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides causal consistency: a writer is visible to the reads that it happens before.
 *
 * <p>Happens-before is covered by paths, which are the sessions if those count, and kept as vector
 * clocks over them. Of each path, only the last visible writer of a key matters. That takes O(n·k)
 * for k paths (Møldrup and Pavlogiannis, 2025). The clocks are computed for a few paths at a time,
 * so memory does not grow with k.
 */
final class CausalVisibility {
  private static final int WIDEST = 64;

  private final Reads reads;
  private final Versions versions;
  private final int transactions;
  private final DependencyGraph graph;
  private final Groups readers;
  private final CommitOrder order;
  private final TopologicalSort sort;
  private final int[] paths;

  /** By node: its place in the topological order, from 1. Clocks hold these. */
  private final int[] ranks;

  private int pathCount;
  private int width;

  /** By rank, then by path: the last node of that path that is strictly before. */
  private int[] clocks = new int[0];

  private CausalVisibility(Reads reads, Precedence precedence) {
    this.reads = reads;
    versions = reads.versions;
    transactions = versions.table.size();
    readers = reads.readers();
    order = new CommitOrder(reads, precedence);
    graph = new DependencyGraph(versions, precedence, false);
    graph.addReads(reads);
    addEarlierElements();
    sort = new TopologicalSort(graph, versions.schedule());
    paths = IntList.none(graph.nodeCount());
    ranks = new int[graph.nodeCount()];
  }

  static @Nullable Violation check(Reads reads, Precedence precedence, Budget budget) {
    CausalVisibility check = new CausalVisibility(reads, precedence);
    Violation cycle = check.sort.violation();
    if (cycle != null) {
      return cycle;
    }
    check.cover(precedence != Precedence.UNORDERED);
    check.requireAll(budget);
    return check.order.violation(check::addPath);
  }

  /** A read of a list observes the writers of all elements; a node stands for each prefix. */
  private void addEarlierElements() {
    for (int key = 0; key < versions.table.keyCount(); key++) {
      int later = NONE;
      for (int v = reads.lists.lastSeen(key); v != key; v = reads.lists.previous(v)) {
        if (later == NONE || readers.start(v) < readers.end(v)) {
          int prefix = graph.addNode();
          if (later != NONE) {
            graph.add(prefix, later);
          }
          for (int place = readers.start(v); place < readers.end(v); place++) {
            graph.add(prefix, readers.get(place));
          }
          later = prefix;
        }
        graph.add(versions.writer(v), later);
      }
    }
  }

  /** Puts each writer on a path: that of its session, one that ends before it, or a new one. */
  private void cover(boolean sessions) {
    TransactionTable table = versions.table;
    int[] bySession = IntList.none(table.sessionCount());
    int[] lastOfSession = new int[table.sessionCount()];
    for (int t = 0; t < transactions; t++) {
      if (versions.writes.ok(t)) {
        lastOfSession[table.session(t)] = t;
      }
    }
    boolean[] ends = new boolean[paths.length];
    int rank = 0;
    for (int node : sort.order()) {
      ranks[node] = ++rank;
      boolean inSession = sessions && node < transactions && versions.writes.ok(node);
      int path = inSession ? bySession[table.session(node)] : NONE;
      for (int edge = graph.first(node); edge != NONE && path == NONE; edge = graph.next(edge)) {
        if (ends[graph.source(edge)]) {
          ends[graph.source(edge)] = false;
          path = paths[graph.source(edge)];
        }
      }
      if (path == NONE && node < transactions && versions.start(node) < versions.end(node)) {
        path = pathCount++;
      }
      paths[node] = path;
      if (inSession) {
        bySession[table.session(node)] = path;
      }
      ends[node] = path != NONE && (!inSession || lastOfSession[table.session(node)] == node);
    }
  }

  private void requireAll(Budget budget) {
    int[] sorted = sort.order();
    int rows = sorted.length + 1;
    width =
        Math.clamp(Math.min(pathCount, Math.min(budget.bytes() / 8, 1 << 26) / rows), 1, WIDEST);
    clocks = new int[rows * width];
    IntList inOrder = new IntList(transactions);
    for (int node : sorted) {
      if (node < transactions) {
        inOrder.add(node);
      }
    }
    Groups byKey = versions.byKey(inOrder.toArray());
    KeyWriters writers = new KeyWriters();
    for (int first = 0; first < pathCount; first += width) {
      budget.poll();
      for (int node : sorted) {
        computeClock(node, first);
      }
      for (int key = 0; key < versions.table.keyCount(); key++) {
        if (writers.collect(byKey, key, first)) {
          writers.require(key);
          for (int place = byKey.start(key); place < byKey.end(key); place++) {
            writers.require(byKey.get(place));
          }
        }
      }
    }
  }

  private void computeClock(int node, int firstPath) {
    int row = ranks[node] * width;
    Arrays.fill(clocks, row, row + width, 0);
    for (int edge = graph.first(node); edge != NONE; edge = graph.next(edge)) {
      int source = graph.source(edge);
      int from = ranks[source] * width;
      for (int i = 0; i < width; i++) {
        clocks[row + i] = Math.max(clocks[row + i], clocks[from + i]);
      }
      int column = paths[source] - firstPath;
      if (column >= 0 && column < width) {
        clocks[row + column] = Math.max(clocks[row + column], ranks[source]);
      }
    }
  }

  /** The writers of one key on the paths at hand. */
  private final class KeyWriters {
    private final IntList columns = new IntList();
    private final IntList[] ranksByColumn = new IntList[width];

    /** By column: where the last search ended. Versions come in order, so the next ends near it. */
    private final int[] cursors = new int[width];

    private final int[] visible = new int[width];

    KeyWriters() {
      Arrays.setAll(ranksByColumn, unused -> new IntList());
    }

    boolean collect(Groups byKey, int key, int firstPath) {
      while (columns.size() > 0) {
        ranksByColumn[columns.pop()].truncate(0);
      }
      for (int place = byKey.start(key); place < byKey.end(key); place++) {
        int writer = versions.writer(byKey.get(place));
        int column = paths[writer] - firstPath;
        if (column >= 0 && column < width) {
          if (ranksByColumn[column].size() == 0) {
            columns.add(column);
            cursors[column] = 0;
            ranksByColumn[column].add(0);
          }
          ranksByColumn[column].add(ranks[writer]);
        }
      }
      return columns.size() > 0;
    }

    /** Orders what the readers of a version see before it, unless its writer sees that too. */
    void require(int version) {
      if (readers.start(version) == readers.end(version)) {
        return;
      }
      Arrays.fill(visible, 0, columns.size(), 0);
      for (int place = readers.start(version); place < readers.end(version); place++) {
        int row = ranks[readers.get(place)] * width;
        for (int i = 0; i < columns.size(); i++) {
          visible[i] = Math.max(visible[i], clocks[row + columns.get(i)]);
        }
      }
      int writer = versions.writer(version);
      int own = writer == NONE ? 0 : ranks[writer] * width;
      for (int i = 0; i < columns.size(); i++) {
        int known = clocks[own + columns.get(i)];
        int rank = visible[i] > known ? lastUpTo(columns.get(i), visible[i]) : 0;
        if (rank > known) {
          order.require(sort.order()[rank - 1], version, version);
        }
      }
    }

    private int lastUpTo(int column, int rank) {
      IntList all = ranksByColumn[column];
      int at = cursors[column];
      while (at + 1 < all.size() && all.get(at + 1) <= rank) {
        at++;
      }
      while (all.get(at) > rank) {
        at--;
      }
      cursors[column] = at;
      return all.get(at);
    }
  }

  /** Adds a shortest path from a writer to a reader of a version. */
  private void addPath(int writer, int version, IntList path) {
    int[] successors = IntList.none(graph.nodeCount());
    IntList queue = new IntList();
    for (int place = readers.start(version); place < readers.end(version); place++) {
      int reader = readers.get(place);
      if (reader != writer) {
        successors[reader] = reader;
        queue.add(reader);
      }
    }
    for (int i = 0; successors[writer] == NONE; i++) {
      for (int edge = graph.first(queue.get(i)); edge != NONE; edge = graph.next(edge)) {
        int source = graph.source(edge);
        if (successors[source] == NONE && ranks[source] >= ranks[writer]) {
          successors[source] = queue.get(i);
          queue.add(source);
        }
      }
    }
    for (int node = writer; successors[node] != node; node = successors[node]) {
      path.add(graph.transaction(successors[node]));
    }
  }
}
