package dev.faultline.targets.grants;

import dev.faultline.harness.Target.Showing;
import dev.faultline.spec.Anchor;
import dev.faultline.spec.Fault;
import dev.faultline.spec.Fault.Direction;
import dev.faultline.spec.Fault.Effect;
import dev.faultline.spec.Fault.Means;
import dev.faultline.spec.Fault.Mode;
import dev.faultline.spec.Shape;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The faults that show each defect, sized by a lease's term. */
final class DefectFaults {
  /** Before the first fault, and between two: whoever starts late is at work by then. */
  private static final Duration REST = Duration.ofSeconds(1);

  private static final String SERVER = "server";
  private static final String HOLDER = "$holder";

  private final Duration ttl;

  DefectFaults(Duration ttl) {
    this.ttl = ttl;
  }

  @Nullable Showing of(Defect defect) {
    return switch (defect) {
      case NONE -> null;
      case NO_FENCING -> lateWrites();
      case WALL_CLOCK_SERVER -> steps();
      case TTL_FROM_RESPONSE -> lateAnswers();
      case NO_LOCAL_EXPIRY -> cutOffHolder();
      case TOKEN_REUSE -> restarts();
      case RELEASE_NOT_OWNER -> lateRelease();
    };
  }

  /**
   * A write arrives when its lease has long been another's, since its holder stood still; or since
   * the network was slow, which also hits the next write where a busy machine lets the first
   * escape.
   */
  private Showing lateWrites() {
    Duration late = ttl.multipliedBy(3);
    Duration second = REST.plus(late).plus(REST);
    Fault still = new Fault.Pause("f1", on("working", REST, Duration.ZERO), late, "$event");
    Fault slow =
        new Fault.LinkFault(
            "f2",
            on("working", second, Duration.ZERO),
            late,
            "$event",
            "log",
            Direction.OUT,
            Effect.latency(late));
    return new Showing(List.of(still, slow), second.plus(late), 4);
  }

  /** Each time that the clock leaps forward, whatever lease there is ends at once. */
  private Showing steps() {
    Duration lasting = ttl.multipliedBy(4);
    Duration offset = ttl.multipliedBy(3).dividedBy(2);
    Fault clock =
        new Fault.Clock(
            "f1", new Anchor.At(REST), lasting, SERVER, offset, 0, ttl.dividedBy(2), Means.STEERED);
    return rounds(lasting, clock);
  }

  /** A renewal is answered when the term that it began is over by the server's clock. */
  private Showing lateAnswers() {
    Duration lasting = ttl.multipliedBy(3);
    Effect late = Effect.latency(ttl.multipliedBy(5).dividedBy(4));
    return rounds(
        lasting,
        new Fault.LinkFault("f1", grant(1), lasting, SERVER, HOLDER, Direction.OUT, late),
        new Fault.LinkFault("f2", grant(2), lasting, SERVER, HOLDER, Direction.OUT, late));
  }

  /** The server cannot tell a holder that its term is over. */
  private Showing cutOffHolder() {
    // What was believed counts only if the cut was no longer than planned, give or take as much.
    Duration lasting = ttl.multipliedBy(5);
    Shape shape = new Shape.Groups(List.of(List.of(HOLDER), List.of(SERVER)));
    return rounds(
        lasting,
        new Fault.Partition("f1", grant(1), lasting, shape, Direction.BOTH, Mode.DROP),
        new Fault.Partition("f2", grant(2), lasting, shape, Direction.BOTH, Mode.DROP));
  }

  /**
   * When who was granted a lease is at work. Some give it back before they renew it, and show
   * nothing: so two are hit, one after the other.
   */
  private Anchor grant(int number) {
    return new Anchor.On("granted", number, ttl.dividedBy(5), REST);
  }

  /** With time after the last fault in which all is well, so that the run can end there. */
  private Showing rounds(Duration lasting, Fault... faults) {
    return new Showing(List.of(faults), REST.plus(lasting).plus(ttl).plus(REST), 4);
  }

  /** The server starts again when some tokens are out. */
  private Showing restarts() {
    Fault kill =
        new Fault.Kill(
            "f1", new Anchor.On("granted", 2, Duration.ZERO, REST), Duration.ofMillis(500), SERVER);
    return new Showing(List.of(kill), REST.plus(ttl.multipliedBy(4)), 4);
  }

  /**
   * A release arrives when the lease has expired and is another's. The delay has to begin between a
   * holder's last renewal and its release, which no event announces, so there are many rounds.
   */
  private Showing lateRelease() {
    Duration lasting = ttl.multipliedBy(2);
    Anchor lastWrite = on("granted", Duration.ZERO, Duration.ofMillis(500));
    Effect late = Effect.latency(ttl.multipliedBy(11).dividedBy(10));
    Fault slow = new Fault.LinkFault("f1", lastWrite, lasting, HOLDER, SERVER, Direction.OUT, late);
    return new Showing(List.of(slow), lasting.plus(REST).plus(ttl), 12);
  }

  private static Anchor on(String event, Duration after, Duration plus) {
    return new Anchor.On(event, 1, plus, after);
  }
}
