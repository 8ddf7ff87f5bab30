package dev.faultline.targets.reference;

import dev.faultline.workloads.txn.TransactionWorkload;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The broken variants of the transactional store, one for each anomaly. */
enum TransactionDefect {
  WRITES_IN_PLACE(
      "each write takes effect at once, without a lock",
      TransactionWorkload.LISTS,
      "read-uncommitted",
      "G0"),
  NO_ROLLBACK(
      "the writes of an aborted transaction stay visible",
      TransactionWorkload.REGISTERS,
      "read-committed",
      "G1a"),
  COMMITS_FIRST_WRITE(
      "of several writes to a key, the commit stores the first",
      TransactionWorkload.REGISTERS,
      "read-committed",
      "G1b"),
  PUBLISHES_EARLY(
      "a key is published after its last write, before the commit",
      TransactionWorkload.REGISTERS,
      "read-committed",
      "G1c"),
  APPENDS_TO_ABORTED(
      "reads skip aborted versions, but appends build on them",
      TransactionWorkload.LISTS,
      "read-committed",
      "dirty-update"),
  IGNORES_OWN_WRITES(
      "a read does not look into the write buffer",
      TransactionWorkload.REGISTERS,
      "read-committed",
      "internal"),
  COMMITS_TWICE(
      "a commit is applied twice, as if appends were idempotent",
      TransactionWorkload.LISTS,
      "read-committed",
      "duplicate-append"),
  COALESCES_APPENDS(
      "of several appends to a key, the commit stores the last",
      TransactionWorkload.LISTS,
      "read-committed",
      "lost-append"),
  APPENDS_TO_SNAPSHOT(
      "a commit appends to the list of its snapshot, not the latest",
      TransactionWorkload.LISTS,
      "read-committed",
      "incompatible-order"),
  NO_VALIDATION(
      "a commit checks for no conflicts",
      TransactionWorkload.REGISTERS,
      "cursor-stability",
      "lost-update"),
  SNAPSHOT_PER_KEY(
      "each key has its own snapshot, taken at its first read",
      TransactionWorkload.LISTS,
      "snapshot-isolation",
      "G-single"),
  PARTIAL_CYCLE_CHECK(
      "a commit checks only for cycles with one anti-dependency",
      TransactionWorkload.LISTS,
      "snapshot-isolation",
      "G-nonadjacent"),
  OWN_COMMITS_FIRST(
      "a client sees its own commits before earlier ones of others",
      "long-fork",
      "snapshot-isolation",
      "long-fork"),
  VALIDATES_WRITES_ONLY(
      "a commit checks the keys that it wrote, not those that it read",
      "write-skew",
      "serializable",
      "G2-item"),
  LAGGING_SNAPSHOTS(
      "a read-only transaction lacks the latest commits",
      TransactionWorkload.LISTS,
      "strong-session-serializable",
      "G-single-process"),
  SESSION_SNAPSHOTS(
      "a read-only transaction sees nothing after its client's last commit",
      TransactionWorkload.LISTS,
      "strict-serializable",
      "G-single-realtime");

  private final String summary;
  private final String workload;
  private final String level;
  private final String anomaly;

  TransactionDefect(String summary, String workload, String level, String anomaly) {
    this.summary = summary;
    this.workload = workload;
    this.level = level;
    this.anomaly = anomaly;
  }

  /** The defect of a variant; null if its transactions are correct. */
  static @Nullable TransactionDefect of(String variant) {
    return Arrays.stream(values())
        .filter(d -> d.variant().equals(variant))
        .findFirst()
        .orElse(null);
  }

  String variant() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String summary() {
    return summary + " (" + anomaly + ")";
  }

  /** The workload that shows it. */
  String workload() {
    return workload;
  }

  /** The options of its workload, with the isolation level that it is judged by. */
  Map<String, String> options() {
    Map<String, String> options = new TreeMap<>();
    options.put(TransactionWorkload.LEVEL, level);
    if (this == COALESCES_APPENDS) {
      // A third step could read the append that is dropped, which shows as incompatible orders.
      options.put("length", "2");
    } else if (this == PARTIAL_CYCLE_CHECK) {
      // Its cycles have four transactions, which is rare unless they are long.
      options.put("length", "8");
      options.put("keys", "16");
      options.put("writes", "70");
    }
    return options;
  }

  /** The clause that the checker reports at that level. */
  String anomaly() {
    return anomaly;
  }
}
