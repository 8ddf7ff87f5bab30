package dev.faultline.maelstrom.process;

import dev.faultline.harness.EnvironmentException;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Decides how virtual time follows real time. A run begins in lockstep: after each message, virtual
 * time stands still until the receiver has settled, so that the seed alone decides what arrives
 * when. While no process has a timer, time jumps to the next event. Otherwise it passes no faster
 * than real time, since the timers of a process are real. Once a process acts by itself, the run
 * cannot be repeated, and lockstep ends.
 */
final class Pacer {
  /** In lockstep, virtual time that falls further behind real time than this does not catch up. */
  private static final long LAG = 20_000_000;

  private static final long POLL = 500_000;
  private static final long IDLE_CHECK = 2_000_000;

  /** How much longer than its virtual time a run may take in lockstep. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Collection<ProgramNode> nodes;
  private final long begun = System.nanoTime();
  private @Nullable String whyNot;

  /** The real time at which virtual time would have been 0. */
  private long origin = begun;

  private long checked = begun;
  private long polled = begun;
  private long now;

  /**
   * @param nodes the present incarnations, which may change
   * @param whyNot why there is no lockstep; null if there is
   */
  Pacer(Collection<ProgramNode> nodes, @Nullable String whyNot) {
    this.nodes = nodes;
    this.whyNot = whyNot;
  }

  boolean lockstep() {
    return whyNot == null;
  }

  /** Why lockstep has ended; null if it has not. */
  @Nullable String whyNot() {
    return whyNot;
  }

  /** Ends lockstep because of what has just happened, such as {@code n1 sent a message}. */
  void leave(String because) {
    if (whyNot == null) {
      origin = System.nanoTime() - now;
      whyNot = String.format(Locale.ROOT, "at %.1f s %s", now / 1e9, because);
    }
  }

  /** Virtual time begins now. */
  void begin() {
    origin = System.nanoTime();
  }

  /** See {@link Cosimulation#advance}. */
  long advance(long from, long next) {
    if (System.nanoTime() - begun - from > PATIENCE.toNanos()) {
      leave("the nodes had sent too many messages to deliver them one at a time");
    }
    if (lockstep()) {
      origin = Math.max(origin, System.nanoTime() - from - LAG);
    }
    while (true) {
      checkInterrupt();
      long real = System.nanoTime();
      long due = real - origin;
      if (due >= next) {
        now = next;
      } else if (lockstep() && allIdle(real)) {
        origin = real - next;
        now = next;
      } else if (nodes.stream().anyMatch(ProgramNode::hasNews)) {
        polled = real - POLL;
        now = Math.min(next, Math.max(from + 1, due));
      } else {
        LockSupport.parkNanos(Math.min(next - due, POLL));
        continue;
      }
      return now;
    }
  }

  private boolean allIdle(long real) {
    if (real - checked >= IDLE_CHECK) {
      if (nodes.stream().allMatch(ProgramNode::checkIdle)) {
        return true;
      }
      checked = System.nanoTime();
    }
    return nodes.stream().allMatch(ProgramNode::knownIdle);
  }

  /**
   * How far virtual time is behind, without lockstep. What a process writes is sent that much
   * later, so that a flood of messages slows the network down and not the run.
   */
  long behind() {
    return lockstep() ? 0 : Math.max(0, System.nanoTime() - origin - now);
  }

  /** Whether it is time to look for output; to look before every event would cost too much. */
  boolean pollDue() {
    long real = System.nanoTime();
    if (real - polled < POLL) {
      return false;
    }
    polled = real;
    return true;
  }

  static void checkInterrupt() {
    if (Thread.currentThread().isInterrupted()) {
      throw new EnvironmentException("the run was interrupted");
    }
  }
}
