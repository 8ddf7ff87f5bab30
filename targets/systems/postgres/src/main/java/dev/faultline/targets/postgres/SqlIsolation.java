package dev.faultline.targets.postgres;

import java.sql.Connection;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** The isolation levels of SQL, and what PostgreSQL's manual promises under each name. */
enum SqlIsolation {
  /**
   * A later statement has a later snapshot, so it sees all of a transaction that an earlier one
   * saw.
   */
  READ_COMMITTED(
      Connection.TRANSACTION_READ_COMMITTED,
      "monotonic-atomic-view",
      "13.2.1: each query sees a snapshot of what was committed when it began"),
  REPEATABLE_READ(
      Connection.TRANSACTION_REPEATABLE_READ,
      "snapshot-isolation",
      "13.2.2: Repeatable Read is implemented as snapshot isolation"),
  SERIALIZABLE(
      Connection.TRANSACTION_SERIALIZABLE,
      "serializable",
      "13.2.3: committed transactions behave as if they had run one after another");

  static final String OPTION = "isolation";

  private final int jdbc;
  private final String promised;
  private final String section;

  SqlIsolation(int jdbc, String promised, String section) {
    this.jdbc = jdbc;
    this.promised = promised;
    this.section = section;
  }

  /** The one that the options of a run choose. */
  static SqlIsolation of(Map<String, String> options) {
    return Arrays.stream(values())
        .filter(one -> one.id().equals(options.get(OPTION)))
        .findFirst()
        .orElseThrow();
  }

  /** As the value of the option, such as {@code read-committed}. */
  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  int jdbc() {
    return jdbc;
  }

  /** The promise, as a level of the checker. */
  String promised() {
    return promised;
  }

  /** Where the promise is made. */
  String source() {
    return "PostgreSQL 15 manual, " + section;
  }
}
