package dev.faultline.targets.sidecar;

import dev.faultline.node.Env;
import dev.faultline.node.GroupCommit;
import dev.faultline.node.Message;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the backend of a request. It keeps the last configuration on disk and checks the health
 * of the backends by itself, so it goes on while the control plane is away.
 */
final class Endpoints {
  private static final Duration CONTROL_TIMEOUT = Duration.ofMillis(300);

  private final Env env;
  private final Defect defect;
  private final HealthCheck health;
  private final GroupCommit log;
  private Routes newest;

  /** The newest that is durable, so that a restart never goes back behind one that was used. */
  private @Nullable Routes active;

  private long heardAt;
  private long turn;

  Endpoints(Env env, Defect defect) {
    this.env = env;
    this.defect = defect;
    health = new HealthCheck(env);
    heardAt = env.clock().monotonic();
    newest = Routes.initial(env);
    log = GroupCommit.replaying(env, "routes", config -> newest = Routes.of(config));
    activate();
  }

  private void activate() {
    Routes routes = newest;
    log.whenDurable(() -> active = routes);
  }

  void configure(String control, Message config) {
    heardAt = env.clock().monotonic();
    long version = config.integer("version");
    if (version > newest.version()
        || (version < newest.version() && defect == Defect.ACCEPT_OLDER_CONFIG)) {
      log.commit(config);
      activate();
    }
    if (Boolean.TRUE.equals(config.field("confirm"))) {
      log.send(control, Message.of("configured", "version", newest.version()));
    }
  }

  void returned(String backend, Message ping) {
    health.returned(backend, ping);
  }

  /** Whether requests are taken at all. */
  boolean isServing() {
    return defect != Defect.FAIL_CLOSED
        || env.clock().monotonic() - heardAt < CONTROL_TIMEOUT.toNanos();
  }

  long version() {
    return active == null ? 0 : active.version();
  }

  /** The next backend in turn; null if the route has none that is healthy. */
  @Nullable String choose(String route) {
    Routes routes = active;
    if (routes == null) {
      return null;
    }
    List<String> alive = defect == Defect.STALE_ENDPOINT ? routes.healthy() : health.healthy();
    List<String> usable = alive.stream().filter(backend -> routes.allows(route, backend)).toList();
    // What the control plane cannot reach may be well: it is only the second choice.
    List<String> preferred = usable.stream().filter(routes.healthy()::contains).toList();
    List<String> choice = preferred.isEmpty() ? usable : preferred;
    return choice.isEmpty() ? null : choice.get((int) (turn++ % choice.size()));
  }
}
