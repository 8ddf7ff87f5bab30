package dev.faultline.targets.cutover;

import dev.faultline.json.JsonView;
import dev.faultline.node.Calls;
import dev.faultline.node.DuplicateFilter;
import dev.faultline.node.Env;
import dev.faultline.node.GroupCommit;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import dev.faultline.node.Timers;
import dev.faultline.node.Variants;
import java.time.Duration;
import java.util.List;

/**
 * Keeps the versioned map, and carries out one change at a time. A split, a move, a migration, a
 * switch and a rollback differ only in which ranges they hand to whom:
 *
 * <pre>
 * copy     the old owner sends its rows to the new one, and from now on each write too
 * hold     the routers finish their requests for the range, and keep new ones waiting
 * seal     the old owner stops serving, and waits until the new one has every row
 * serve    the new owner begins to serve, under the next epoch
 * publish  the routers get the next version of the map, and go on
 * </pre>
 *
 * <p>A router that does not answer is not waited for: the sealed owner refuses it. A change is on
 * disk before it begins and each step may be repeated, so after a restart it begins again.
 */
public final class MapServer implements Node {
  /** How long the routers have to finish their requests. */
  static final Duration DRAIN = Duration.ofMillis(300);

  /** How long any node waits for an answer before it asks again. */
  static final Duration RESEND = Duration.ofMillis(200);

  private final DuplicateFilter duplicates = new DuplicateFilter();
  private Env env;
  private Defect defect;
  private GroupCommit log;
  private Calls calls;
  private ShardMap map;

  /** The ranges that the last change handed over, with the owners that they had before. */
  private List<Shard> previous = List.of();

  /** The ranges of the change under way, with their new owners; empty if there is none. */
  private List<Shard> pending = List.of();

  private boolean copies;

  @Override
  public void start(Env env) {
    this.env = env;
    defect = Variants.of(Defect.class, env);
    calls = new Calls(env);
    map = ShardMap.initial(env);
    log = GroupCommit.replaying(env, "map", this::apply);
    if (!pending.isEmpty()) {
      log.event("change-resumed", "epoch", map.version() + 1);
      handOver(() -> {});
    }
  }

  private void apply(Message record) {
    if (record.type().equals("begin")) {
      pending = Shard.listFromJson(record.field("shards"));
      copies = Boolean.TRUE.equals(record.field("copies"));
      return;
    }
    previous =
        pending.stream()
            .map(shard -> map.find(shard.last()).within(shard.first(), shard.last()))
            .toList();
    pending.forEach(shard -> map = map.assign(shard, defect));
    pending = List.of();
  }

  @Override
  public void onMessage(String from, Message message) {
    if (calls.answered(message)) {
      return;
    }
    if (message.type().equals("watch")) {
      if (message.integer("version") < map.version()) {
        log.send(from, Message.of("map", "map", map.toJson()));
      }
    } else if (duplicates.isNew(from, message)) {
      change(from, message);
    }
  }

  private void change(String client, Message request) {
    if (!pending.isEmpty()) {
      log.send(client, request.error(Message.UNAVAILABLE, "another change is under way"));
      return;
    }
    Runnable answer =
        () -> log.send(client, request.reply(request.type() + "_ok", "value", map.toJson()));
    List<Shard> shards = plan(request.type(), JsonView.of("change", request.field("value")));
    if (shards.isEmpty()) {
      answer.run();
      return;
    }
    boolean copy = !(request.type().equals("rollback") && defect == Defect.ROLLBACK_DROPS_GREEN);
    log.commit(Message.of("begin", "shards", Shard.toJson(shards), "copies", copy));
    handOver(answer);
  }

  /** The ranges that change their owner. Each lies within one shard of the present map. */
  private List<Shard> plan(String change, JsonView asked) {
    long epoch = map.version() + 1;
    if (change.equals("rollback")) {
      return previous.stream().map(shard -> shard.givenTo(shard.owner(), epoch)).toList();
    }
    List<Shard> ranges =
        switch (change) {
          case "split" -> {
            long at = asked.get("at").integer();
            yield List.of(map.find(at).within(at, ShardMap.LAST_KEY));
          }
          case "move" -> List.of(map.find(asked.get("at").integer()));
          case "migrate" -> map.within(asked.get("first").integer(), asked.get("last").integer());
          case "switch" -> map.shards();
          default -> throw asked.error("no request " + change);
        };
    String to = asked.get("to").string();
    return ranges.stream()
        .filter(shard -> !shard.owner().equals(to))
        .map(shard -> shard.givenTo(to, epoch))
        .toList();
  }

  private void handOver(Runnable done) {
    Runnable publish = () -> publish(done);
    Runnable serve = () -> tellOwners("serve", publish);
    Runnable seal = () -> tellOwners("seal", serve);
    tellOwners("copy", () -> hold(seal));
  }

  private void tellOwners(String step, Runnable then) {
    log.event("step", "step", step, "epoch", map.version() + 1);
    Runnable answered = afterAll(pending.size(), then);
    for (Shard shard : pending) {
      String owner = step.equals("serve") ? shard.owner() : map.find(shard.last()).owner();
      Message request = Message.of(step, "shard", shard.toJson(), "copies", copies);
      log.whenDurable(() -> calls.repeat(owner, request, RESEND, reply -> answered.run()));
    }
  }

  private void hold(Runnable then) {
    List<String> routers = env.config().withRole("router");
    // Whichever comes first: the last answer, or the end of the time for it.
    Runnable first = afterAll(1, then);
    Timers.Timer deadline =
        env.timers()
            .after(
                DRAIN,
                () -> {
                  log.event("drain-missed", "epoch", map.version() + 1);
                  first.run();
                });
    Runnable answered =
        afterAll(
            routers.size(),
            () -> {
              deadline.cancel();
              first.run();
            });
    Message hold = Message.of("hold", "shards", Shard.toJson(pending));
    routers.forEach(router -> calls.call(router, hold, reply -> answered.run()));
  }

  private void publish(Runnable done) {
    log.commit(Message.of("end"));
    Message news = Message.of("map", "map", map.toJson());
    env.config().withRole("router").forEach(router -> log.send(router, news));
    done.run();
  }

  /** A callback that runs the action once, when it has been called so many times. */
  private static Runnable afterAll(int count, Runnable action) {
    int[] left = {count};
    return () -> {
      if (--left[0] == 0) {
        action.run();
      }
    };
  }
}
