package dev.faultline.targets.postgres;

import dev.faultline.harness.Client;
import dev.faultline.harness.Deployment;
import dev.faultline.harness.Setup;
import dev.faultline.harness.servers.Servers;
import dev.faultline.harness.servers.SystemTarget;
import dev.faultline.json.Durations;
import dev.faultline.spec.Claim;
import dev.faultline.workloads.WorkloadSupport;
import dev.faultline.workloads.txn.TransactionWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * PostgreSQL on one server. All transactions of a run have the same SQL isolation level, and are
 * judged by what the manual promises under that name unless the run asks for another level.
 */
public final class PostgresTarget extends SystemTarget {
  private static final int PORT = 5432;
  private static final String PREFIX = "p";
  private static final String PRIMARY = PREFIX + 1;
  private static final String DATA = "/var/lib/postgresql/data";
  private static final String THINK_TIME = "think-time";
  private static final Duration LONGEST_THINK_TIME = Duration.ofMillis(200);

  /**
   * Copies the image's empty cluster at the first start; the arguments go to the server. SIGTERM
   * becomes SIGINT, the fast shutdown, since the server would otherwise wait for its clients to
   * leave.
   */
  private static final String START =
      """
      set -e
      if [ ! -d "$PGDATA" ]; then
        cp -aT /var/lib/postgresql/empty "$PGDATA.new"
        mv "$PGDATA.new" "$PGDATA"
        if mountpoint -q "$PGDATA/.."; then sync -f "$PGDATA"; fi
      fi
      rm -f "$PGDATA/postmaster.pid"
      setpriv --reuid=postgres --regid=postgres --init-groups postgres "$@" &
      trap 'kill -INT $!' TERM
      wait $! || wait $!
      """;

  private static final List<String> COMMAND =
      List.of(
          "sh",
          "-c",
          START,
          "postgres",
          "--listen_addresses=*",
          "--unix_socket_directories=",
          // Random transactions deadlock often; by default each deadlock would last a second.
          "--deadlock_timeout=20ms",
          // Releases the locks of a client that is cut off.
          "--idle_in_transaction_session_timeout=1s",
          // At SERIALIZABLE, a scan of a small table conflicts with every write to it.
          "--enable_seqscan=off",
          // The cost of a scan that cannot be avoided would now start the compiler.
          "--jit=off");

  public PostgresTarget() {
    super("postgres", "PostgreSQL 15, one server");
    offers(TransactionWorkload.LISTS, setup -> sessions(setup, KeyValueTable.LISTS));
    offers(TransactionWorkload.REGISTERS, setup -> sessions(setup, KeyValueTable.REGISTERS));
    offers("bank", setup -> sessions(setup, new Accounts()));
  }

  private static Client sessions(Setup setup, SqlSession.Body body) {
    SqlIsolation isolation = SqlIsolation.of(setup.options());
    Duration thinkTime = WorkloadSupport.duration(setup, THINK_TIME);
    if (thinkTime.isNegative() || thinkTime.compareTo(LONGEST_THINK_TIME) > 0) {
      throw new IllegalArgumentException(
          "-o %s=%s: want from 0ms to %s, or transactions time out"
              .formatted(
                  THINK_TIME, setup.option(THINK_TIME), Durations.format(LONGEST_THINK_TIME)));
    }
    Set<String> aborted = SqlSession.ABORTED;
    return Client.Blocking.inHarness(context ->
            new SqlSession(Database.connect(context.server()), isolation, thinkTime, body))
        .failing(
            Map.of(
                TransactionWorkload.TXN,
                aborted,
                "open",
                aborted,
                "transfer",
                aborted,
                "read",
                aborted));
  }

  @Override
  public List<Option> options() {
    return List.of(
        new Option(
            SqlIsolation.OPTION,
            SqlIsolation.SERIALIZABLE.id(),
            Arrays.stream(SqlIsolation.values()).map(SqlIsolation::id).toList(),
            "the SQL isolation level of all transactions"),
        new Option(
            THINK_TIME, "3ms", List.of(), "pause before each write, so that transactions overlap"));
  }

  @Override
  public Map<String, String> defaults(String variant, Map<String, String> options) {
    return Map.of(TransactionWorkload.LEVEL, SqlIsolation.of(options).promised());
  }

  @Override
  public List<Claim> claims() {
    List<Claim> claims = new ArrayList<>();
    for (SqlIsolation isolation : SqlIsolation.values()) {
      claims.add(
          claim(
              TransactionWorkload.PROPERTY,
              FAULTS,
              Map.of(
                  SqlIsolation.OPTION,
                  List.of(isolation.id()),
                  TransactionWorkload.LEVEL,
                  List.of(isolation.promised())),
              isolation.source()));
    }
    claims.add(
        claim(
            "bank.total",
            FAULTS,
            Map.of(
                SqlIsolation.OPTION,
                List.of(SqlIsolation.REPEATABLE_READ.id(), SqlIsolation.SERIALIZABLE.id())),
            SqlIsolation.REPEATABLE_READ.source()));
    claims.add(noCrash());
    return List.copyOf(claims);
  }

  @Override
  public Deployment deployment(Setup setup) {
    if (setup.nodes() > 1) {
      throw new IllegalArgumentException(
          "--nodes %d: it has one server and no standbys; leave out --nodes"
              .formatted(setup.nodes()));
    }
    return Servers.of(PREFIX, 1, "faultline/postgres")
        .role("primary")
        .clients(PORT)
        .environment("PGDATA", DATA + "/cluster")
        .command(server -> COMMAND)
        .ready("database system is ready to accept connections")
        .storing(DATA)
        .within(Duration.ofSeconds(60));
  }

  @Override
  public Preparation preparation(Setup setup) {
    return nodes -> Database.createTables(Objects.requireNonNull(nodes.get(PRIMARY)));
  }

  /**
   * A connection that breaks in the middle of a transaction is what link faults can do to one
   * server.
   */
  @Override
  public boolean disturbsClients() {
    return true;
  }

  /** Nothing is served while the server is away. */
  @Override
  public Liveness liveness(String clientInterface, Setup setup) {
    String function = clientInterface.equals("bank") ? "read" : TransactionWorkload.TXN;
    return new Liveness(
        timing(setup).recovery(), List.of(function), true, healed -> healed.contains(PRIMARY));
  }

  /** An idle transaction is given up after a second; a server that was killed replays its log. */
  @Override
  public Timing timing(Setup setup) {
    return new Timing(Duration.ofSeconds(1), Duration.ofSeconds(30));
  }
}
