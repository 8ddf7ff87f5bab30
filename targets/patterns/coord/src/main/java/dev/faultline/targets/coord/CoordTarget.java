package dev.faultline.targets.coord;

import dev.faultline.harness.Client;
import dev.faultline.harness.Deployment;
import dev.faultline.harness.PatternTarget;
import dev.faultline.harness.Setup;
import dev.faultline.json.Durations;
import dev.faultline.spec.CheckerSpec;
import dev.faultline.spec.Claim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The coordination service as something to test. */
public final class CoordTarget implements PatternTarget {
  private static final String LINEARIZABLE = "linearizable";
  private static final String ONE_LEADER = "leader.one-per-term";
  private static final String ONE_LOG = "log.no-divergent-commit";
  private static final String NO_GAP = "watch.no-gap";
  private static final String NO_DUPLICATE = "log.no-duplicate";
  private static final String PROGRESS = "live.progress";

  /** What each interface's clients must be able to do after a heal. */
  private static final Map<String, List<String>> FUNCTIONS =
      Map.of(
          "register", List.of("write", "read"),
          "counter", List.of("add", "read"),
          "append-log", List.of("append", "read"),
          "watch", List.of("put", "watch"));

  @Override
  public String id() {
    return "coord";
  }

  @Override
  public String summary() {
    return "a key-value store with sessions over a log that Raft replicates, three nodes";
  }

  @Override
  public List<String> patterns() {
    return List.of(
        "Consensus",
        "Leader Election",
        "Log Replication",
        "Snapshotting",
        "High-Water Mark",
        "Heartbeat",
        "State Watch",
        "Quorum");
  }

  @Override
  public List<Variant> variants() {
    return Arrays.stream(Defect.values()).map(CoordTarget::variant).toList();
  }

  private static Variant variant(Defect defect) {
    boolean needsFaults =
        switch (defect) {
          case NONE, HALF_QUORUM, GRANT_STALE_TERM, WATCH_RESUME_OFF_BY_ONE -> false;
          default -> true;
        };
    return new Variant(
        defect.variant(), defect.summary(), breaches(defect), needsFaults, defect.workload());
  }

  /** Where nothing is said of when, it may be broken too, in rare schedules. */
  private static List<Breach> breaches(Defect defect) {
    return switch (defect) {
      case NONE -> List.of();
      case LEADER_LOCAL_READ ->
          List.of(Breach.of(LINEARIZABLE, "partition", "all", "plan:coord-leader-local-read"));
      case ACK_BEFORE_FSYNC ->
          // A leader that takes entries for stored which a follower lost never sends them again.
          List.of(
              Breach.of(LINEARIZABLE),
              Breach.of(ONE_LOG, "kill.lose-unsynced", "plan:coord-ack-before-fsync"),
              Breach.of(PROGRESS));
      case HALF_QUORUM ->
          List.of(
              Breach.of(LINEARIZABLE, "partition", "all", "plan:coord-half-quorum"),
              Breach.of(ONE_LOG, "partition", "all"),
              Breach.of(ONE_LEADER));
      case COMMIT_OLD_TERM ->
          List.of(Breach.of(LINEARIZABLE), Breach.of(ONE_LOG, "plan:coord-commit-old-term"));
      case ACK_BEFORE_COMMIT ->
          List.of(
              Breach.of(LINEARIZABLE, "partition", "all", "plan:coord-ack-before-commit"),
              Breach.of(ONE_LOG, "partition", "all", "plan:coord-ack-before-commit"),
              Breach.of(PROGRESS));
      case NO_PREV_CHECK ->
          List.of(
              Breach.of(LINEARIZABLE),
              Breach.of(ONE_LOG, "partition", "all", "plan:coord-no-prev-check"));
      case SNAPSHOT_WITHOUT_DEDUP_TABLE ->
          // Nodes that have carried out a request twice disagree with the others from there on.
          List.of(
              Breach.of(NO_DUPLICATE, "plan:coord-snapshot-without-dedup-table"),
              Breach.of("log.agreement"),
              Breach.of("log.order"),
              Breach.of("log.no-lost-append"));
      case FORGET_VOTE_AFTER_LOSS -> twoLeaders("plan:coord-forget-vote-after-loss");
      case LEASE_READ_WALL_CLOCK ->
          List.of(Breach.of(LINEARIZABLE, "plan:coord-lease-read-wall-clock"));
      case NO_PERSIST_VOTE -> twoLeaders("plan:coord-no-persist-vote");
      case GRANT_STALE_TERM -> twoLeaders("plan:coord-grant-stale-term");
      case WATCH_RESUME_OFF_BY_ONE -> List.of(Breach.of(NO_GAP, "none", "all"));
      case WATCH_DROP_WHEN_FULL -> List.of(Breach.of(NO_GAP, "plan:coord-watch-drop-when-full"));
      case WATCH_SKIP_COMPACTED ->
          List.of(Breach.of(NO_GAP, "partition", "all", "plan:coord-watch-skip-compacted"));
    };
  }

  private static List<Breach> twoLeaders(String plan) {
    return List.of(Breach.of(LINEARIZABLE), Breach.of(ONE_LOG), Breach.of(ONE_LEADER, plan));
  }

  @Override
  public List<Demonstration> demonstrations() {
    return List.of(
        shown(
            "Consensus",
            "clients see one copy of the data, while a majority of the nodes decides",
            LINEARIZABLE,
            Defect.HALF_QUORUM),
        shown(
            "Leader Election", "a term has one leader at most", ONE_LEADER, Defect.NO_PERSIST_VOTE),
        shown(
            "Log Replication",
            "all nodes carry out the same entries in the same order",
            ONE_LOG,
            Defect.NO_PREV_CHECK),
        shown(
            "High-Water Mark",
            "entries up to the commit index never change",
            ONE_LOG,
            Defect.COMMIT_OLD_TERM),
        shown(
            "Snapshotting",
            "a saved state stands for all entries before it, so none takes effect again",
            NO_DUPLICATE,
            Defect.SNAPSHOT_WITHOUT_DEDUP_TABLE),
        shown(
            "State Watch",
            "a watcher is told every change, in order, or that some are gone",
            NO_GAP,
            Defect.WATCH_SKIP_COMPACTED));
  }

  private static Demonstration shown(
      String pattern, String promise, String property, Defect defect) {
    return new Demonstration(pattern, promise, property, defect.variant());
  }

  @Override
  public List<Option> options() {
    return List.of(
        new Option(
            "election", "400ms", List.of(), "shortest election timeout; the longest is twice that"),
        new Option("compact", "1s", List.of(), "interval between two compactions of watches"),
        new Option("deletes", "0", List.of("0"), "watched keys cannot be deleted"),
        new Option(
            "read-by",
            "index",
            List.of("index", "lease"),
            "whether a leader asks a majority before it reads, or relies on clocks"),
        new Option("snapshot", "10", List.of(), "entries after which a node saves its state"),
        // Where a leader is cut off one client is stuck with what it wrote, which then is open, and
        // the other reads what is old.
        new Option("readers", "1", List.of(), "clients of each node that only read"));
  }

  @Override
  public List<Claim> claims() {
    List<Claim> claims = new ArrayList<>();
    claims.add(claim(ONE_LEADER, "paper, figure 3, Election Safety"));
    claims.add(claim(ONE_LOG, "paper, figure 3, State Machine Safety"));
    claims.add(claim(PROGRESS, "paper, section 5.6; a majority is connected"));
    for (String property :
        List.of(
            LINEARIZABLE,
            "counter.within-bounds",
            "log.no-lost-append",
            "log.agreement",
            "log.order",
            "log.no-phantom",
            "log.no-hole",
            NO_DUPLICATE)) {
      claims.add(
          claim(
              property,
              "thesis, 6.3 and 6.4",
              Long.MAX_VALUE,
              Map.of("read-by", List.of("index"))));
      claims.add(
          claim(
              property,
              "thesis, 6.3 and 6.4.1",
              Lease.RATE_ERROR_PPM,
              Map.of("read-by", List.of("lease"))));
    }
    claims.add(claim("watch.revisions", "thesis, 6.3: a command takes effect once"));
    for (String property : List.of(NO_GAP, "watch.order", "watch.faithful", "watch.compaction")) {
      claims.add(claim(property, "figure 3: a node tells what it has carried out, in order"));
    }
    return List.copyOf(claims);
  }

  private static Claim claim(String property, String where) {
    return claim(property, where, Long.MAX_VALUE, Map.of());
  }

  /** Disks keep what was synced; nothing depends on a wall clock. */
  private static Claim claim(
      String property, String where, long maxDriftPpm, Map<String, List<String>> when) {
    return new Claim(
        property,
        List.of(
            "admin.remove",
            "admin.transfer",
            "partition",
            "link",
            "pause",
            "kill",
            "stop",
            "disk.stall",
            "disk.full",
            "disk.slow",
            "clock"),
        maxDriftPpm,
        when,
        "Ongaro, Ousterhout 2014, " + where);
  }

  @Override
  public List<CheckerSpec> checkers() {
    return List.of(CheckerSpec.of(ONE_LEADER), CheckerSpec.of(ONE_LOG));
  }

  @Override
  public List<String> interfaces() {
    return List.of("register", "counter", "append-log", "watch");
  }

  @Override
  public Deployment deployment(Setup setup) {
    Duration election = Settings.election(setup.option("election"));
    long snapshot = Settings.snapshot(setup.option("snapshot"));
    int nodes = setup.nodes() == 0 ? Defect.of(setup.variant()).nodes() : setup.nodes();
    Map<String, String> options =
        Map.of(
            "variant",
            setup.variant(),
            "election",
            Durations.format(election),
            "read-by",
            setup.option("read-by"),
            "snapshot",
            Long.toString(snapshot));
    return PatternTarget.alike(nodes, CoordNode.class, options).offering("remove", "transfer");
  }

  @Override
  public Client client(String clientInterface, Setup setup) {
    return new CoordClient(clientInterface);
  }

  @Override
  public @Nullable Showing showing(Setup setup) {
    List<String> nodes = List.copyOf(deployment(setup).members().keySet());
    return new DefectFaults(timing(setup).detection()).of(Defect.of(setup.variant()), nodes);
  }

  @Override
  public Timing timing(Setup setup) {
    Duration longest = Settings.election(setup.option("election")).multipliedBy(2);
    // Twelve rounds of election, so that split votes accuse nobody.
    return new Timing(longest, longest.multipliedBy(12));
  }

  @Override
  public List<Goal> goals() {
    return Goals.all();
  }

  /** Room for four elections, as figure 8 of the paper needs; some eighty operations. */
  @Override
  public Extent extent(Setup setup) {
    return Extent.of(timing(setup).detection().multipliedBy(5), 80);
  }

  @Override
  public Liveness liveness(String clientInterface, Setup setup) {
    int nodes = setup.nodes() == 0 ? Defect.of(setup.variant()).nodes() : setup.nodes();
    return new Liveness(
        timing(setup).recovery(),
        FUNCTIONS.getOrDefault(clientInterface, List.of()),
        false,
        healed -> healed.size() > nodes / 2);
  }

  @Override
  public Map<String, String> selectors(String clientInterface) {
    return Map.of("$leader", "leader");
  }

  @Override
  public List<String> anchors(String clientInterface) {
    return List.of("committed", "leader", "snapshot", "voted");
  }
}
