package dev.faultline.targets.postgres;

import java.sql.Connection;
import java.util.Locale;
import java.util.Map;

/**
 * The isolation levels of SQL, and what each name promises in PostgreSQL and the systems modelled
 * on it.
 */
enum SqlIsolation {
  /**
   * A later statement has a later snapshot, so it sees all of a transaction that an earlier one
   * saw.
   */
  READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED, "monotonic-atomic-view"),
  REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ, "snapshot-isolation"),
  SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE, "serializable");

  static final String OPTION = "isolation";

  private final int jdbc;
  private final String promised;

  SqlIsolation(int jdbc, String promised) {
    this.jdbc = jdbc;
    this.promised = promised;
  }

  /** The one that the options of a run choose. */
  static SqlIsolation of(Map<String, String> options) {
    return valueOf(options.getOrDefault(OPTION, "").toUpperCase(Locale.ROOT).replace('-', '_'));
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
}
