package dev.faultline.targets.nats;

import dev.faultline.harness.Client;
import dev.faultline.harness.Deployment;
import dev.faultline.harness.Setup;
import dev.faultline.harness.servers.Servers;
import dev.faultline.harness.servers.SystemTarget;
import dev.faultline.spec.Claim;
import dev.faultline.workloads.WorkloadSupport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** NATS JetStream: each log is a stream in files, with a replica on every server. */
public final class NatsTarget extends SystemTarget {
  private static final String SYNC = "sync-interval";
  private static final String SOURCE =
      "docs.nats.io, nats-concepts/jetstream: Persistent and Consistent distributed storage";

  public NatsTarget() {
    super("nats", "NATS JetStream, streams with three replicas");
    selects("$leader", "leader");
    var client = Client.Blocking.inHarness(c -> new Streams(c.server(), c.endpoints().size()));
    offers("append-log", setup -> client.failing(Map.of("append", Set.of(Streams.NO_RESPONDERS))));
  }

  @Override
  public List<Option> options() {
    return List.of(
        versionOption("2.14.4"),
        new Option(SYNC, "always", List.of("always", "2m"), "when servers sync; NATS ships 2m"));
  }

  @Override
  public List<Claim> claims() {
    List<Claim> claims = new ArrayList<>(List.of(noCrash()));
    for (String property :
        List.of("no-lost-append", "agreement", "order", "no-phantom", "no-hole", "no-duplicate")) {
      claims.add(claim("log." + property, SYNC, "always", SOURCE));
    }
    return List.copyOf(claims);
  }

  @Override
  public Deployment deployment(Setup setup) {
    if (setup.nodes() != 0 && (setup.nodes() < 3 || setup.nodes() > 5)) {
      throw new IllegalArgumentException(
          "--nodes %d: want 3 to 5, one for each replica of a stream".formatted(setup.nodes()));
    }
    Servers servers = Servers.of(setup, "n", 3, versionedImage(setup)).peers(6221).clients(4222);
    return servers
        .command(server ->
            List.of(
                "nats-server",
                "--config=/etc/nats.conf",
                "--name=" + server.name(),
                "--cluster_name=faultline",
                "--cluster=nats://0.0.0.0:" + server.port(),
                "--cluster_advertise=" + server.at(),
                "--routes=" + servers.joined(",", peer -> "nats://" + peer.at())))
        // Without quotes, the server reads 2m as two million.
        .environment("SYNC_INTERVAL", '"' + setup.option(SYNC) + '"')
        .ready("Server is ready")
        .event("leader", "new stream leader for '\\S+ > p1'")
        .storing("/data")
        .within(Duration.ofSeconds(90));
  }

  @Override
  public Preparation preparation(Setup setup) {
    int logs = WorkloadSupport.number(setup, "keys", 1, 1_000);
    return nodes -> {
      try (Streams streams = new Streams(Objects.requireNonNull(nodes.get("n1")), nodes.size())) {
        for (int log = 1; log <= logs; log++) {
          streams.declare("p" + log);
        }
      }
    };
  }

  @Override
  public byte[] probe(int port, int bytes) {
    return ("PING" + " ".repeat(bytes) + "\r\n").getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public Liveness liveness(Setup setup) {
    int half = deployment(setup).nodes().size() / 2;
    return new Liveness(
        timing(setup).recovery(), List.of("append", "read"), true, up -> up.size() > half);
  }

  /** An election begins after 4 to 9 seconds of silence, which no setting changes. */
  @Override
  public Timing timing(Setup setup) {
    return new Timing(Duration.ofSeconds(4), Duration.ofSeconds(60));
  }
}
