package dev.faultline.targets.stream;

import dev.faultline.node.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator of the group that processes all input partitions: the leader of the partition
 * with the results. It gives each partition to one member. Whenever members or partitions change, a
 * new generation begins. A partition changes hands when the member that works on it asks again, or
 * has been silent for too long; what that member still sends of it is then ignored.
 *
 * <p>Results and the position in the input are committed in one batch, whose sequence is the
 * position. So there are no results without it, and whoever leads next finds it in the log.
 */
final class Group {
  private static final String PRODUCER = "group/";

  /** Generations in one epoch, at most. */
  private static final long ROOM = 1L << 20;

  private final Replica replica;
  private final Leader leader;
  private final Supplier<Collection<String>> inputs;

  private final Map<String, Heard> members = new TreeMap<>();

  /** Which member has which partition. */
  private final Map<String, String> owners = new TreeMap<>();

  /** Who was last told to process each partition, and may still be at work on it. */
  private final Map<String, Grant> grants = new TreeMap<>();

  private long generation;

  private record Grant(String member, long generation) {}

  /** When a member was last heard, and in which of its lives. */
  private record Heard(String life, long at) {}

  /**
   * @param inputs names of the input partitions
   */
  Group(Replica replica, Leader leader, Supplier<Collection<String>> inputs) {
    this.replica = replica;
    this.leader = leader;
    this.inputs = inputs;
  }

  /** A member asks for its partitions, and from where on to process them. */
  void onAssign(String from, Message message) {
    if (replica.role() != Replica.Role.LEADER) {
      return;
    }
    String member = message.text("member");
    long now = replica.now();
    long longest = replica.settings.election().toNanos();
    members.values().removeIf(heard -> now - heard.at > longest);
    String life = message.text("life");
    Heard before = members.put(member, new Heard(life, now));
    // A member that was taken for gone may have results on their way, as may an earlier life.
    rebalance(before == null || !before.life.equals(life));
    grants.values().removeIf(to -> to.member.equals(member) || !members.containsKey(to.member));
    List<Object> mine = new ArrayList<>();
    owners.forEach((partition, owner) -> {
      if (owner.equals(member) && !grants.containsKey(partition)) {
        grants.put(partition, new Grant(member, generation));
        Map<String, Object> one = new TreeMap<>();
        one.put("name", partition);
        one.put("position", position(partition));
        mine.add(one);
      }
    });
    replica.send(
        from,
        Message.of(
            "assigned",
            "call",
            message.integer("call"),
            "incarnation",
            message.integer("incarnation"),
            "generation",
            generation,
            "partitions",
            mine));
  }

  private void rebalance(boolean joinedAnew) {
    List<String> all = List.copyOf(members.keySet());
    Map<String, String> next = new TreeMap<>();
    int i = 0;
    for (String partition : inputs.get()) {
      next.put(partition, all.get(i % all.size()));
      i++;
    }
    long first = replica.epoch() * ROOM;
    if (generation < first || joinedAnew || !next.equals(owners)) {
      generation = Math.max(generation, first) + 1;
      owners.clear();
      owners.putAll(next);
      replica.env.event("generation", "generation", generation, "members", all);
    }
  }

  /**
   * The generation that may commit results of a partition; 0 if there is none. It must be of this
   * epoch, in which no other node has coordinated.
   */
  private long current(String partition) {
    Grant grant = grants.get(partition);
    return grant != null && grant.generation > replica.epoch() * ROOM ? grant.generation : 0;
  }

  /** The next offset to process, after all that this leader has taken. */
  private long position(String partition) {
    Batch newest = replica.log.newest(PRODUCER + partition);
    return newest == null ? 0 : newest.sequence();
  }

  /** A member has results of a partition, and its next position. */
  void onTransact(String from, Message message) {
    if (replica.role() != Replica.Role.LEADER) {
      return;
    }
    long by = message.integer("generation");
    String input = message.text("input");
    String producer = PRODUCER + input;
    long next = message.integer("next");
    Batch newest = replica.log.newest(producer);
    long call = message.integer("call");
    long incarnation = message.integer("incarnation");
    Runnable answer =
        () ->
            replica.send(from, Message.of("transacted", "call", call, "incarnation", incarnation));
    if (newest != null && newest.session() == by && newest.sequence() >= next) {
      // The same message, twice; the second may come after later ones.
      leader.whenCommitted(newest.end(), answer);
    } else if (replica.settings.defect().isCurrent(by, current(input))) {
      commit(new Batch(0, 0, producer, by, next, Intake.values(message)), answer);
    }
  }

  private void commit(Batch transaction, Runnable answer) {
    if (replica.settings.defect().commitsTogether()) {
      add(transaction, answer);
      return;
    }
    List<@Nullable Object> position = new ArrayList<>();
    position.add(null);
    Batch results = new Batch(0, 0, "results", 0, 0, transaction.values());
    add(results, () -> add(transaction.with(position), answer));
  }

  private void add(Batch one, Runnable committed) {
    Batch batch =
        new Batch(
            replica.epoch(),
            replica.log.last().offset(),
            one.producer(),
            one.session(),
            one.sequence(),
            one.values());
    leader.add(batch);
    leader.whenCommitted(batch.end(), committed);
  }
}
