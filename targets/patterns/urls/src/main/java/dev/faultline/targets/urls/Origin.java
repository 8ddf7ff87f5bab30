package dev.faultline.targets.urls;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The web of the crawl: any host has the pages {@code /0} to {@code /4}, as a tree. Each page also
 * links to the first one in another spelling, and to a path that crawlers must not fetch. The
 * origin reports each request, since the crawl is judged by these.
 */
public final class Origin implements Node {
  /** What the robots.txt of every host disallows. */
  static final String DISALLOWED = "/private";

  private static final int PAGES = 5;
  private static final Duration RESPONSE_TIME = Duration.ofMillis(20);

  private Env env;

  @Override
  public void start(Env env) {
    this.env = env;
  }

  @Override
  public void onMessage(String from, Message request) {
    // Its own reading of a URL, so that a mistake of the frontier's does not hide itself.
    String[] parts = request.text("url").split("[/#]", -1);
    String host = parts[0].toLowerCase(Locale.ROOT);
    String path = "/" + parts[1];
    List<String> links = new ArrayList<>();
    for (int child = 1; child < PAGES; child++) {
      if (path.equals("/" + (child - 1) / 2)) {
        links.add(host + "/" + child);
      }
    }
    env.event(
        "fetched",
        "request",
        from + "/" + request.integer("msg_id"),
        "url",
        host + path,
        "token",
        request.field("token"),
        "at",
        env.clock().monotonic(),
        "allowed",
        !path.startsWith(DISALLOWED),
        "links",
        List.copyOf(links));
    links.add(host.toUpperCase(Locale.ROOT) + "/0#top");
    links.add(host + DISALLOWED);
    env.timers()
        .after(
            RESPONSE_TIME, () -> env.network().send(from, request.reply("page", "links", links)));
  }
}
