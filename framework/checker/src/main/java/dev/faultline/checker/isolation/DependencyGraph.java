package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import dev.faultline.checker.isolation.IsolationLevel.Precedence;
import dev.faultline.history.TransactionTable;

/**
 * What has to come before what, as lists of predecessors in arrays.
 *
 * <p>The commit of a transaction is the node with its number. For snapshot isolation its begin is a
 * node of its own, so that a cycle here is a cycle of dependencies without two anti-dependencies in
 * a row (Cerone and Gotsman, 2016). Auxiliary nodes stand for many edges at once.
 */
final class DependencyGraph {
  private final Versions versions;
  private final int transactions;
  private final int beginOffset;
  private final IntList firstEdges;
  private final IntList sources;
  private final IntList nextEdges;

  /**
   * A graph with the edges of sessions or of real time.
   *
   * @param snapshots whether a transaction may begin earlier than it commits
   */
  DependencyGraph(Versions versions, Precedence precedence, boolean snapshots) {
    this.versions = versions;
    transactions = versions.table.size();
    beginOffset = snapshots ? transactions : 0;
    firstEdges = new IntList(transactions + beginOffset);
    int edges = versions.table.microOperationCount() + beginOffset;
    sources = new IntList(edges);
    nextEdges = new IntList(edges);
    for (int node = 0; node < transactions + beginOffset; node++) {
      firstEdges.add(NONE);
    }
    for (int t = 0; t < beginOffset; t++) {
      add(begin(t), t);
    }
    if (precedence == Precedence.SESSION) {
      addSessions();
    } else if (precedence == Precedence.REAL_TIME) {
      addRealTime();
    }
  }

  private void addSessions() {
    int[] last = IntList.none(versions.table.sessionCount());
    for (int t = 0; t < transactions; t++) {
      int session = versions.table.session(t);
      if (versions.writes.committed(t)) {
        add(last[session], begin(t));
        last[session] = versions.writes.ok(t) ? t : last[session];
      }
    }
  }

  /** A path of auxiliary nodes stands for time, so that the number of edges is linear. */
  private void addRealTime() {
    TransactionTable table = versions.table;
    int[] returns = versions.schedule();
    int next = 0;
    int now = NONE;
    for (int t = 0; t < transactions; t++) {
      if (!versions.writes.committed(t)) {
        continue;
      }
      if (table.returned(returns[next]) < table.invoked(t)) {
        int before = now;
        now = addNode();
        add(before, now);
        for (; table.returned(returns[next]) < table.invoked(t); next++) {
          add(versions.writes.ok(returns[next]) ? returns[next] : NONE, now);
        }
      }
      add(now, begin(t));
    }
  }

  /** Adds the write-read dependencies. */
  void addReads(Reads reads) {
    for (int t = 0; t < transactions; t++) {
      for (int read = reads.start(t); read < reads.end(t); read++) {
        add(versions.writer(reads.version(read)), begin(t));
      }
    }
  }

  /** Adds the write-write dependencies that lists show. */
  void addLists(ListOrder lists) {
    if (versions.table.listCount() == 0) {
      return;
    }
    for (int version = versions.start(0); version < versions.count(); version++) {
      int previous = lists.previous(version);
      int before = previous == NONE ? lists.lastSeen(versions.key(version)) : previous;
      add(versions.writer(before), begin(versions.writer(version)));
    }
  }

  int addNode() {
    firstEdges.add(NONE);
    return firstEdges.size() - 1;
  }

  /** Adds an edge, unless it is from {@code NONE}. Edges are numbered in this order. */
  void add(int from, int to) {
    if (from != NONE) {
      nextEdges.add(firstEdges.get(to));
      firstEdges.set(to, sources.size());
      sources.add(from);
    }
  }

  /** Removes the edge that was added last, which leads to this node. */
  void removeLast(int to) {
    firstEdges.set(to, nextEdges.pop());
    sources.pop();
  }

  int begin(int transaction) {
    return transaction + beginOffset;
  }

  /** The transaction of a node; {@code NONE} for an auxiliary one. */
  int transaction(int node) {
    return node < transactions
        ? node
        : node < transactions + beginOffset ? node - beginOffset : NONE;
  }

  int nodeCount() {
    return firstEdges.size();
  }

  int edgeCount() {
    return sources.size();
  }

  /** The first edge into a node, or {@code NONE}. */
  int first(int node) {
    return firstEdges.get(node);
  }

  /** The next edge into the same node, or {@code NONE}. */
  int next(int edge) {
    return nextEdges.get(edge);
  }

  int source(int edge) {
    return sources.get(edge);
  }
}
