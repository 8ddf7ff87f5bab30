package dev.faultline.targets.gossip;

import dev.faultline.node.Env;
import java.util.List;

/** What a node knows of one member: its newest heartbeat, and whether that is recent enough. */
final class Member {
  private final String id;
  private final Env env;
  private final Settings settings;
  private final boolean self;
  private final FailureDetector detector;
  private Heartbeat heartbeat = new Heartbeat(0, 0, Membership.JOINING, 0);

  /** The heartbeat as it arrived, to be passed on. */
  private List<?> row = List.of();

  private long heard;
  private boolean alive;
  private long suspectedUntil = Long.MIN_VALUE;

  Member(String id, Env env, Settings settings) {
    this.id = id;
    this.env = env;
    this.settings = settings;
    this.self = id.equals(env.self());
    this.detector = FailureDetector.of(settings);
  }

  String id() {
    return id;
  }

  Heartbeat heartbeat() {
    return heartbeat;
  }

  /** Whether any heartbeat has arrived. */
  boolean known() {
    return !row.isEmpty();
  }

  /** As of the last {@link #review}. */
  boolean alive() {
    return alive;
  }

  /** Takes a heartbeat. One that is not newer than the last is no sign of life. */
  void receive(List<?> received) {
    Heartbeat next = Heartbeat.fromJson(received);
    if (!next.supersedes(heartbeat, settings.defect())) {
      return;
    }
    if (known()) {
      review();
      detector.arrived(now() - heard);
    } else {
      alive = true;
    }
    heartbeat = next;
    row = received;
    heard = now();
  }

  /** Asks the detector. A suspicion lasts at least one interval, which damps flapping. */
  void review() {
    boolean overdue = overdue();
    if (alive && overdue) {
      alive = false;
      suspectedUntil = env.clock().monotonic() + settings.interval();
      env.event("suspected", "member", id);
    } else if (!alive && !overdue && env.clock().monotonic() >= suspectedUntil) {
      alive = true;
      env.event("trusted", "member", id);
    }
  }

  /** What to gossip; empty if it is overdue, since a restarted node would take it for news. */
  List<?> rumor() {
    return alive || !overdue() ? row : List.of();
  }

  boolean mayLead() {
    if (settings.defect() == Defect.COMPARE_REMOTE_CLOCK && !self) {
      return alive && env.clock().wall() - heartbeat.sent() <= settings.timeout().toNanos();
    }
    return alive;
  }

  private boolean overdue() {
    return !known() || (!self && detector.suspects(now() - heard));
  }

  private long now() {
    return settings.defect() == Defect.WALL_CLOCK_DETECTOR
        ? env.clock().wall()
        : env.clock().monotonic();
  }
}
