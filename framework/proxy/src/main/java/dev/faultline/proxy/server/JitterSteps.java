package dev.faultline.proxy.server;

import dev.faultline.harness.EnvironmentException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Steps of a jitter that is steered from here, as long as one is wanted. */
public final class JitterSteps {
  private static final Duration STEP = Duration.ofMillis(150);

  private final Runnable onStep;
  private final AtomicLong steps = new AtomicLong();
  private volatile boolean wanted;
  private boolean running;

  /**
   * @param onStep called from a thread of its own; may fail
   */
  public JitterSteps(Runnable onStep) {
    this.onStep = onStep;
  }

  /** Counts from 0; what is drawn depends on it. */
  public long step() {
    return steps.get();
  }

  /** How many steps it takes until more than this delay has passed. */
  public static long outlasting(long millis) {
    return 1 + millis / STEP.toMillis();
  }

  public synchronized void wanted(boolean now) {
    wanted = now;
    if (now && !running) {
      running = true;
      Thread.ofVirtual().name("jitter").start(this::run);
    }
  }

  private void run() {
    while (goesOn()) {
      LockSupport.parkNanos(STEP.toNanos());
      long unused = steps.incrementAndGet();
      try {
        if (wanted) {
          onStep.run();
        }
      } catch (EnvironmentException later) {
        // The next step, or the next change of links, brings the wires to what is wanted.
      }
    }
  }

  private synchronized boolean goesOn() {
    running = wanted;
    return running;
  }
}
