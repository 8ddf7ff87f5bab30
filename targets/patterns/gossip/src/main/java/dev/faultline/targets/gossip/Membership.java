package dev.faultline.targets.gossip;

import dev.faultline.node.Env;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's table of members, and the leader that follows from it. There is no vote: nodes that take
 * the same members for alive name the same leader, the one of the lowest rank, then the first.
 *
 * <p>By age, the founders have rank 0, and a restarted node ranks behind all that it first hears
 * of. By score, a node draws its capacity at each start, and the largest leads.
 */
final class Membership {
  /** The rank by age of a restarted node that has not heard of others yet. */
  static final long JOINING = Integer.MAX_VALUE;

  private static final int MAX_SCORE = 1_000;

  private final Env env;
  private final List<Member> members = new ArrayList<>();
  private final Member self;
  private final long discoveryEnds;
  private long rank;
  private long sequence;
  private @Nullable String leader;

  Membership(Env env, Settings settings) {
    this.env = env;
    List<String> ids = List.copyOf(env.config().members().keySet());
    for (String id : ids) {
      members.add(new Member(id, env, settings));
    }
    self = members.get(ids.indexOf(env.self()));
    discoveryEnds = env.clock().monotonic() + settings.timeout().toNanos();
    if (settings.byScore()) {
      rank = -env.random("score").nextLong(MAX_SCORE);
    } else {
      rank = env.incarnation() == 1 ? 0 : JOINING;
    }
  }

  /** Makes this node's next heartbeat, and returns the table to gossip: a row for each member. */
  List<List<?>> beat() {
    self.receive(new Heartbeat(env.incarnation(), ++sequence, rank, env.clock().wall()).toJson());
    review();
    List<List<?>> table = new ArrayList<>(members.size());
    for (Member member : members) {
      table.add(member.rumor());
    }
    return table;
  }

  /** Takes what is new in another node's table. */
  void merge(List<?> table) {
    for (int i = 0; i < members.size(); i++) {
      List<?> row = (List<?>) table.get(i);
      if (!row.isEmpty() && !members.get(i).equals(self)) {
        members.get(i).receive(row);
      }
    }
    if (rank == JOINING) {
      rank =
          1
              + members.stream()
                  .mapToLong(m -> m.heartbeat().rank())
                  .filter(r -> r != JOINING)
                  .max()
                  .orElse(0);
    }
  }

  /** Brings suspicions and the leader up to date. */
  void review() {
    Member best = null;
    boolean allKnown = true;
    for (Member member : members) {
      member.review();
      allKnown &= member.known();
      if (member.mayLead()
          && (best == null || member.heartbeat().rank() < best.heartbeat().rank())) {
        best = member;
      }
    }
    // A node that has just started would otherwise lead until it hears of the others.
    if (best == null || (!allKnown && env.clock().monotonic() < discoveryEnds)) {
      return;
    }
    if (best.equals(self) && !best.id().equals(leader)) {
      env.event("leader", "alive", alive());
    }
    leader = best.id();
  }

  /** Null while the node discovers the others. */
  @Nullable String leader() {
    return leader;
  }

  List<String> alive() {
    List<String> alive = new ArrayList<>(members.size());
    for (Member member : members) {
      if (member.alive()) {
        alive.add(member.id());
      }
    }
    return alive;
  }

  /** The answer to the operation {@code view}. */
  Map<String, @Nullable Object> view() {
    Map<String, List<Long>> heartbeats = new LinkedHashMap<>();
    for (Member member : members) {
      Heartbeat last = member.heartbeat();
      heartbeats.put(member.id(), List.of(last.incarnation(), last.sequence()));
    }
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("leader", leader);
    view.put("alive", alive());
    view.put("heartbeats", heartbeats);
    return view;
  }
}
