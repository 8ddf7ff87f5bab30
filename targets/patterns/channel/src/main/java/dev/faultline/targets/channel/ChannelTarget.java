package dev.faultline.targets.channel;

import dev.faultline.harness.Client;
import dev.faultline.harness.Deployment;
import dev.faultline.harness.PatternTarget;
import dev.faultline.harness.Setup;
import dev.faultline.history.History;
import dev.faultline.node.Node;
import dev.faultline.spec.Claim;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Many channels over one connection, and batches, as something to test. */
public final class ChannelTarget implements PatternTarget {
  static final String SENDER = "sender";
  static final String RECEIVER = "receiver";

  private static final String ORDER = "channel.in-order";
  private static final String DELAY = "channel.no-delay";
  private static final String ANSWER = "channel.own-answer";
  private static final String RESULTS = "batch.own-results";
  private static final String PROGRESS = "live.progress";
  private static final String BATCH = "batch";

  @Override
  public String id() {
    return "channel";
  }

  @Override
  public String summary() {
    return "two nodes with many channels over one connection, which also carries batches";
  }

  @Override
  public List<String> patterns() {
    return List.of("Single-Socket Channel", "Request Batching", "Request Pipeline");
  }

  @Override
  public List<Variant> variants() {
    return Arrays.stream(Defect.values())
        .map(d -> new Variant(d.variant(), d.summary(), breaches(d), needsFaults(d), d.workload()))
        .toList();
  }

  private static boolean needsFaults(Defect defect) {
    return switch (defect) {
      case NONE, SHARED_READ_LOOP, ACK_WHOLE_BATCH -> false;
      default -> true;
    };
  }

  private static List<Breach> breaches(Defect defect) {
    String plan = "plan:channel-" + defect.variant();
    return switch (defect) {
      case NONE -> List.of();
      case SKIP_CORRUPT_FRAME -> List.of(Breach.of(ORDER, "link.corrupt", plan));
      case TRUST_LENGTH -> List.of(Breach.of(PROGRESS, "link.corrupt", plan));
      case SHARED_READ_LOOP -> List.of(Breach.of(DELAY, "none", "all"), Breach.of(PROGRESS));
      case RESEND_WITHOUT_SEQ -> List.of(Breach.of(ORDER, "link.reset", "all", plan));
      case MATCH_BY_ARRIVAL -> List.of(Breach.of(ANSWER, "link.latency", "all", plan));
      case ACK_WHOLE_BATCH -> List.of(Breach.of(RESULTS, "none", "all"));
    };
  }

  @Override
  public List<Demonstration> demonstrations() {
    return List.of(
        new Demonstration(
            "Single-Socket Channel",
            "each channel of a connection delivers its messages in order, without gap or repeat",
            ORDER,
            Defect.RESEND_WITHOUT_SEQ.variant()),
        new Demonstration(
            "Request Batching",
            "each item of a batch is acknowledged or refused by itself",
            RESULTS,
            Defect.ACK_WHOLE_BATCH.variant()));
  }

  @Override
  public List<Option> options() {
    return List.of(
        new Option(
            "patience",
            "1s",
            List.of(),
            "how long an end waits for a sign of life, and for an answer"));
  }

  @Override
  public List<Claim> claims() {
    return List.of(
        claim(ORDER, "Channel: messages arrive in order and each once"),
        claim(DELAY, "Channel: one that nobody reads takes no room from others"),
        claim(ANSWER, "Requests: each is known by an id"),
        claim(RESULTS, "Lists: each item has a result of its own"),
        claim("batch.order", "Batcher: several are under way, in order"),
        claim(PROGRESS, "Wire: a connection that is given up is followed by the next"));
  }

  /** Disks keep what was synced; nothing depends on a wall clock or on how fast a clock runs. */
  private static Claim claim(String property, String source) {
    return Claim.of(
        property,
        source,
        "partition",
        "link",
        "pause",
        "kill",
        "stop",
        "disk.stall",
        "disk.full",
        "disk.slow",
        "clock");
  }

  @Override
  public List<String> interfaces() {
    return List.of("channel", BATCH);
  }

  @Override
  public Deployment deployment(Setup setup) {
    if (setup.nodes() != 0 && setup.nodes() != 2) {
      throw new IllegalArgumentException(
          "--nodes " + setup.nodes() + ": a channel has two ends, so 2");
    }
    Duration unused = Settings.patience(setup.option("patience"));
    return new Deployment(
        List.of(node(SENDER, Sender.class, setup), node(RECEIVER, Receiver.class, setup)),
        Duration.ofSeconds(30));
  }

  private static Deployment.NodeSpec node(String id, Class<? extends Node> type, Setup setup) {
    Map<String, String> options =
        Map.of("variant", setup.variant(), "patience", setup.option("patience"));
    return new Deployment.NodeSpec(id, id, new Deployment.Kit(type, options, false));
  }

  @Override
  public Client client(String clientInterface, Setup setup) {
    return new ChannelClient();
  }

  @Override
  public @Nullable Showing showing(Setup setup) {
    return DefectFaults.of(Defect.of(setup.variant()), timing(setup).detection());
  }

  @Override
  public Timing timing(Setup setup) {
    Duration patience = Settings.patience(setup.option("patience"));
    return new Timing(patience, patience.multipliedBy(12));
  }

  @Override
  public List<Goal> goals() {
    return List.of(
        new Goal("damage-found", "an end found a damaged frame", h -> has(h, "damaged", 1)),
        new Goal("resumed", "a connection was followed by the next", h -> has(h, "connected", 3)));
  }

  /** Each end reports its first connection. */
  private static boolean has(History history, String event, int times) {
    return history.nodeEvents().stream().filter(e -> e.name().equals(event)).count() >= times;
  }

  @Override
  public Extent extent(Setup setup) {
    return Extent.of(timing(setup).detection().multipliedBy(3), 100);
  }

  @Override
  public Liveness liveness(String clientInterface, Setup setup) {
    // Silence, one more connection, and what had been waiting; twice that.
    return new Liveness(
        timing(setup).detection().multipliedBy(6),
        clientInterface.equals(BATCH) ? List.of(BATCH, "read") : List.of("send", "call"),
        false,
        healed -> healed.size() == 2);
  }

  /** The sender has nothing that a restart needs. */
  @Override
  public boolean stores(String role) {
    return role.equals(RECEIVER);
  }
}
