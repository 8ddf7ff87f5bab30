package dev.faultline.harness;

import dev.faultline.history.History;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of a simulated run that takes place in real processes. The simulator carries their
 * messages and decides their faults; this says how fast virtual time may pass. All calls come from
 * the simulator's thread.
 */
public interface Cosimulation extends AutoCloseable {
  /** The note of the harness that a {@link #remarks remark} becomes in the history. */
  String REMARK = "remark";

  /** The fact of a remark that is false if the same seed would give another run. */
  String REPEATABLE = "repeatable";

  /** Whether the same spec gives this history again, as far as the run could tell. */
  static boolean isRepeatable(History history) {
    return history.nodeEvents().stream()
        .noneMatch(
            e -> e.name().equals(REMARK) && Objects.equals(e.facts().get(REPEATABLE), false));
  }

  /** Stands for the next incarnation of a node; its {@link Node#start} starts the process. */
  Node node(String id);

  /**
   * Waits, within a bound, until all nodes that were started serve. No virtual time passes.
   *
   * @throws EnvironmentException if one does not
   */
  void awaitStart();

  /** The answer of a service that nodes may call and no fault hits; null if there is no such. */
  @Nullable Message serve(String service, String from, Message request);

  /** Nanoseconds that the next message of this link takes, besides what the simulator adds. */
  long latency(String from, String to);

  /**
   * Waits until virtual time may be {@code next}, or less long if a process has written something.
   *
   * @return the time that it is then, from {@code now} to {@code next}
   */
  long advance(long now, long next);

  /** Sends what the processes have written by now. */
  void poll();

  /**
   * Does to a process what happens to its node.
   *
   * @throws EnvironmentException if the kernel does not show the effect
   */
  void turn(String id, Trace.Turn turn);

  /**
   * Makes the wall clock of a process wrong, or right again.
   *
   * @throws EnvironmentException if its clock cannot be reached
   */
  void steer(String id, Cluster.ClockState state);

  /**
   * What reports say about the run besides its verdict. Each has a short {@code label} and a {@code
   * text}, and may have figures. They become part of the history, so they hold nothing that differs
   * between two runs of a seed.
   */
  List<Map<String, @Nullable Object>> remarks(History history);

  /** What there is to say that may differ between two runs of a seed, a line each. */
  List<String> notes();

  /** Ends all processes. */
  @Override
  void close();
}
