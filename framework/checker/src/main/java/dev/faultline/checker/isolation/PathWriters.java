package dev.faultline.checker.isolation;

import static dev.faultline.history.TransactionTable.NONE;

import java.util.Arrays;

/**
 * The writers of each key on each path of {@link CausalVisibility}, by their ranks in a topological
 * order. A slot holds those of one key on one path.
 */
final class PathWriters {
  private final Versions versions;
  private final CommitOrder order;
  private final int[] nodes;

  /** By place: the rank of a writer, and the version that it was last required to precede. */
  private final int[] ranks;

  private final int[] required;

  /** By version. */
  private final int[] slots;

  /** By slot: its path, its first place, and the rank of its last writer that was passed. */
  private final int[] paths;

  private final int[] starts;
  private final int[] latest;

  /** By key: the range of its slots on the selected paths. */
  private final int[] from;

  private final int[] to;
  private final int[] firstSlots;
  private int firstPath;

  /**
   * @param nodes in topological order; the rank of the first is 1
   * @param pathOf by node; {@code NONE} or less than {@code pathCount}
   */
  PathWriters(
      Versions versions,
      CommitOrder order,
      int[] nodes,
      int[] rankOf,
      int[] pathOf,
      int pathCount) {
    this.versions = versions;
    this.order = order;
    this.nodes = nodes;
    Groups byPath =
        new Groups(pathCount + 1, nodes.length, i -> pathOf[nodes[i]] + 1, i -> nodes[i]);
    IntList writers = new IntList(versions.table.size());
    for (int place = byPath.end(0); place < nodes.length; place++) {
      if (byPath.get(place) < versions.table.size()) {
        writers.add(byPath.get(place));
      }
    }
    Groups byKey = versions.byKey(writers.toArray());
    int keys = versions.table.keyCount();
    ranks = new int[versions.count() - keys];
    required = IntList.none(ranks.length);
    slots = new int[versions.count()];
    firstSlots = new int[keys + 1];
    IntList slotPaths = new IntList();
    IntList slotStarts = new IntList();
    for (int key = 0; key < keys; key++) {
      int path = NONE;
      for (int place = byKey.start(key); place < byKey.end(key); place++) {
        int writer = versions.writer(byKey.get(place));
        if (pathOf[writer] != path) {
          path = pathOf[writer];
          slotPaths.add(path);
          slotStarts.add(place);
        }
        ranks[place] = rankOf[writer];
        slots[byKey.get(place)] = slotPaths.size() - 1;
      }
      firstSlots[key + 1] = slotPaths.size();
    }
    slotStarts.add(ranks.length);
    paths = slotPaths.toArray();
    starts = slotStarts.toArray();
    latest = new int[paths.length];
    from = new int[keys];
    to = Arrays.copyOf(firstSlots, keys);
  }

  /** Begins a pass in which clocks are of the next paths. */
  void select(int first, int count) {
    firstPath = first;
    for (int key = 0; key < from.length; key++) {
      from[key] = to[key];
      while (to[key] < firstSlots[key + 1] && paths[to[key]] < first + count) {
        latest[to[key]++] = 0;
      }
    }
  }

  /** The pass has come to the writer of a version. */
  void pass(int version, int rank) {
    latest[slots[version]] = rank;
  }

  /**
   * Orders the writers that a reader sees before its version, unless the writer of that sees them.
   */
  void require(int version, int[] reader, int[] writer) {
    int key = versions.key(version);
    for (int slot = from[key], end = to[key]; slot < end; slot++) {
      int column = paths[slot] - firstPath;
      if (Math.min(latest[slot], reader[column]) > writer[column]) {
        int found = Arrays.binarySearch(ranks, starts[slot], starts[slot + 1], reader[column]);
        int place = found < 0 ? -found - 2 : found;
        if (place >= starts[slot] && ranks[place] > writer[column] && required[place] != version) {
          required[place] = version;
          order.require(nodes[ranks[place] - 1], version, version);
        }
      }
    }
  }
}
