package dev.faultline.targets.stream;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the parts of a partition on one node share: its log, its role, and what is committed. */
final class Replica {
  enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  final Env env;
  final Settings settings;
  final String partition;
  final Syncs syncs;
  final Ballot ballot;
  final Log log;

  /** All other nodes, in a fixed order. */
  final List<String> others;

  private Role role = Role.FOLLOWER;
  private @Nullable String leader;
  private long highWater;
  private long lowWater;
  private Runnable leaderKnown = () -> {};
  private Runnable advanced = () -> {};

  Replica(Env env, Settings settings, String partition) {
    this.env = env;
    this.settings = settings;
    this.partition = partition;
    syncs = new Syncs(env.disk());
    ballot = new Ballot(env.disk(), syncs, partition);
    log = new Log(env.disk(), syncs, ballot, partition, settings);
    highWater = Math.max(log.first().offset(), log.mark());
    others =
        env.config().members().keySet().stream().filter(node -> !node.equals(env.self())).toList();
  }

  /**
   * @param then called when this node knows another leader than before, which may be itself
   */
  void onLeaderKnown(Runnable then) {
    leaderKnown = then;
  }

  /**
   * @param then called when more is known to be committed
   */
  void onAdvanced(Runnable then) {
    advanced = then;
  }

  /** How many nodes decide, this one included. */
  int majority() {
    return (others.size() + 1) / 2 + 1;
  }

  Role role() {
    return role;
  }

  long epoch() {
    return ballot.epoch();
  }

  boolean leads(long epoch) {
    return role == Role.LEADER && epoch == ballot.epoch();
  }

  /** Whom this node believes to lead in its epoch; null if it knows none. */
  @Nullable String leader() {
    return leader;
  }

  /** The offset behind the last record that is known to be committed. */
  long highWater() {
    return highWater;
  }

  long now() {
    return env.clock().monotonic();
  }

  /** Sends to another replica, or to this one. */
  void send(String to, Message message) {
    env.network().send(to, message.with("partition", partition).with("epoch", epoch()));
  }

  /** Becomes a follower, in this epoch or a later one, of a leader that may be unknown. */
  void follow(long epoch, @Nullable String newLeader) {
    if (epoch > ballot.epoch()) {
      ballot.vote(epoch, null);
    }
    turnTo(Role.FOLLOWER, newLeader);
  }

  /** Opens a new epoch with a vote for itself. */
  void stand() {
    ballot.vote(epoch() + 1, env.self());
    turnTo(Role.CANDIDATE, null);
  }

  void lead() {
    env.event("leader", "term", epoch(), "key", partition);
    turnTo(Role.LEADER, env.self());
  }

  private void turnTo(Role newRole, @Nullable String newLeader) {
    boolean news = newLeader != null && !newLeader.equals(leader);
    role = newRole;
    leader = newLeader;
    if (news) {
      leaderKnown.run();
    }
  }

  /** Everything before this offset is committed. */
  void commit(long offset) {
    long mark = Math.min(offset, log.last().offset());
    if (mark <= highWater) {
      return;
    }
    highWater = mark;
    Batch newest = log.after(position -> position.offset() < mark, 1).get(0);
    env.event(
        "committed",
        "index",
        mark - 1,
        "term",
        newest.epoch(),
        "value",
        newest.values().get((int) (mark - 1 - newest.base())),
        "key",
        partition);
    log.retain(mark);
    advanced.run();
  }

  /** Every replica has the log up to this offset, so nobody needs what compaction removes there. */
  void keepFrom(long offset) {
    lowWater = Math.max(lowWater, offset);
  }

  /** Removes records whose key has a newer one, as far as this node knows both to be committed. */
  void compact() {
    log.compact(settings.defect().compacted(Math.min(lowWater, highWater), highWater));
  }

  /** Everything behind a position is not in the leader's log. */
  void truncate(Position to) {
    log.truncate(to);
    env.event("truncated", "offset", to.offset(), "key", partition);
  }

  /** The leader has dropped what this node lacks. */
  void restart(Position at) {
    log.restart(at);
    highWater = at.offset();
    env.event("restarted", "offset", at.offset(), "key", partition);
  }
}
