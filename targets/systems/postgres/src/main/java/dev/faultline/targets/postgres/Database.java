package dev.faultline.targets.postgres;

import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.postgresql.ds.PGSimpleDataSource;

/** Connections to a server, and its tables. */
final class Database {
  private static final int TIMEOUT_SECONDS = 8;

  private Database() {}

  static Connection connect(InetSocketAddress server) throws SQLException {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setServerNames(new String[] {server.getHostString()});
    source.setPortNumbers(new int[] {server.getPort()});
    source.setDatabaseName("postgres");
    source.setUser("postgres");
    // Without a password the driver would look into the user's own password file.
    source.setPassword("");
    source.setSslMode("disable");
    source.setGssEncMode("disable");
    source.setConnectTimeout(TIMEOUT_SECONDS);
    source.setSocketTimeout(TIMEOUT_SECONDS);
    return source.getConnection();
  }

  static void createTables(InetSocketAddress server) throws SQLException {
    try (Connection connection = connect(server);
        Statement statement = connection.createStatement()) {
      for (String table :
          List.of(
              KeyValueTable.LISTS.definition(),
              KeyValueTable.REGISTERS.definition(),
              Accounts.DEFINITION)) {
        statement.execute("CREATE TABLE IF NOT EXISTS " + table);
      }
    }
  }
}
