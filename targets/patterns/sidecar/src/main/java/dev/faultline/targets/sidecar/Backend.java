package dev.faultline.targets.sidecar;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import java.time.Duration;
import java.util.LinkedHashSet;

/**
 * A service that does what a request tells it: it works for a while, then answers with a success or
 * an error. It reports each attempt that it receives, since the proxy is judged by these.
 */
public final class Backend implements Node {
  private static final int REMEMBERED = 10_000;

  /** The latest attempts: the network may deliver one twice, which a connection would not. */
  private final LinkedHashSet<Long> received = new LinkedHashSet<>();

  private Env env;

  @Override
  public void start(Env env) {
    this.env = env;
  }

  @Override
  public void onMessage(String from, Message message) {
    if (message.type().equals("ping")) {
      env.network().send(from, message);
    } else if (received.add(message.integer("msg_id"))) {
      if (received.size() > REMEMBERED) {
        received.removeFirst();
      }
      serve(from, message);
    }
  }

  private void serve(String from, Message request) {
    long attempt = request.integer("attempt");
    long remaining = request.integer("remaining");
    env.event(
        "request",
        "id",
        request.field("id"),
        "attempt",
        attempt,
        "remaining",
        remaining,
        "version",
        request.field("version"));
    long work = request.integer("work");
    // Nobody waits for work that cannot be done by the deadline.
    if (work <= remaining) {
      Message answer = request.reply(attempt > request.integer("errors") ? "served" : "failed");
      env.timers().after(Duration.ofNanos(work), () -> env.network().send(from, answer));
    }
  }
}
