package dev.faultline.targets.kubernetes;

import dev.faultline.harness.Client.Context;
import dev.faultline.harness.Client.Invocation;
import dev.faultline.harness.Client.Result;
import dev.faultline.harness.Client.Session;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A candidate for a Lease, by fabric8's {@link LeaderElector}. It believes that it leads between
 * the elector's two callbacks. Its terms are numbered by how often it has won.
 */
final class Candidate implements Session {
  static final String NOT_LEADER = "it does not lead";

  private final Context context;
  private final KubernetesClient client;
  private final AtomicLong wins = new AtomicLong();
  private CompletableFuture<?> election = CompletableFuture.completedFuture(null);
  private volatile long term;

  Candidate(Context context, ConfigMaps server) {
    this.context = context;
    this.client = server.client;
  }

  @Override
  public Result invoke(Invocation op) {
    long now = term();
    return switch (op.f()) {
      case "leader?" ->
          new Result.Ok(
              now == 0
                  ? Map.of("leader", false, "who", context.client())
                  : Map.of("leader", true, "term", now, "who", context.client()));
      case "resign" -> now == 0 ? new Result.Fail(NOT_LEADER) : resign();
      default -> throw new IllegalArgumentException("no function '" + op.f() + "'");
    };
  }

  /** The term in which it leads, or 0. An elector ends with its term, so this starts the next. */
  long term() {
    if (election.isDone()) {
      election = elector().start();
    }
    return term;
  }

  private LeaderElector elector() {
    LeaderElectionConfig config =
        new LeaderElectionConfigBuilder()
            .withName("leader")
            .withLock(new LeaseLock(ConfigMaps.NAMESPACE, "leader", context.client()))
            .withLeaseDuration(Duration.ofSeconds(5))
            .withRenewDeadline(Duration.ofSeconds(2))
            .withRetryPeriod(Duration.ofMillis(500))
            .withLeaderCallbacks(new LeaderCallbacks(this::won, () -> term = 0, leader -> {}))
            .build();
    return client.leaderElector().withConfig(config).build();
  }

  private void won() {
    term = wins.incrementAndGet();
    context.events().event("elected", Map.of("term", wins.get()));
  }

  /** The belief ends first. With {@code releaseOnCancel}, the Lease would be free before that. */
  private Result resign() {
    election.cancel(true);
    elector().release();
    return new Result.Ok(null);
  }

  @Override
  public void close() {
    election.cancel(true);
    client.close();
  }
}
