package dev.faultline.checker;

import dev.faultline.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The smallest evidence that convinces a person.
 *
 * @param sentence what is wrong, in one sentence
 * @param steps the few things that happened, in the order to tell them (usually of time)
 * @param dependencies what orders the steps, if they are transactions: first the edges of a cycle,
 *     each beginning where the one before it ends, then the edges that these rest on
 */
public record Witness(String sentence, List<Step> steps, List<Dependency> dependencies) {
  public Witness {
    steps = List.copyOf(steps);
    dependencies = List.copyOf(dependencies);
  }

  /** A witness without dependencies. */
  public Witness(String sentence, List<Step> steps) {
    this(sentence, steps, List.of());
  }

  /** Whether the steps are transactions, named as {@link Dependency} says. */
  public boolean hasTransactions() {
    return !steps.isEmpty() && steps.getFirst().text().startsWith("T1:");
  }

  /** False for transactions of a history without times, whose steps all begin and end at 0. */
  public boolean timed() {
    return !hasTransactions()
        || steps.stream().anyMatch(step -> step.time() != 0 || step.until() != 0);
  }

  /** The dependencies of the cycle, in its order. */
  public List<Dependency> cycle() {
    return dependencies.stream().filter(Dependency::inCycle).toList();
  }

  /** The dependencies outside the cycle. */
  public List<Dependency> premises() {
    return dependencies.stream().filter(edge -> !edge.inCycle()).toList();
  }

  /**
   * The dependencies as lines for a terminal, to follow the steps; none if there are none.
   *
   * @param width columns at which reasons are wrapped
   * @param most how many edges of the cycle are shown, and how many others
   */
  public List<String> dependencyLines(int width, int most) {
    return DependencyText.lines(this, width, most);
  }

  /**
   * Why one transaction comes before another. The transaction of the first step is called T1, that
   * of the second T2, and so on; the text of its step begins with that name and a colon.
   *
   * @param from place of the earlier one among the steps, from 0
   * @param to place of the later one
   * @param kind {@code ww}, {@code wr}, {@code rw}, {@code process} or {@code realtime}
   * @param key what both used; null for {@code process} and {@code realtime}
   * @param reason a sentence, such as {@code T1 read x = [3] and did not see T2's append of 4.}
   * @param inCycle whether it is an edge of the cycle
   */
  public record Dependency(
      int from, int to, String kind, @Nullable String key, String reason, boolean inCycle) {
    /** Such as {@code T1 -rw-> T2}. */
    public String arrow() {
      return "T" + (from + 1) + " -" + kind + "-> T" + (to + 1);
    }

    /** The components by name. */
    public Map<String, @Nullable Object> toJson() {
      Map<String, @Nullable Object> json = new LinkedHashMap<>();
      json.put("from", (long) from);
      json.put("to", (long) to);
      json.put("kind", kind);
      json.put("key", key);
      json.put("reason", reason);
      json.put("inCycle", inCycle);
      return json;
    }
  }

  /**
   * One line of a witness.
   *
   * @param index the entry of the history that shows it
   * @param time nanoseconds since the run's start
   * @param until end of the interval that it took, or {@code time} for an instant
   * @param lane who did it: a node, client or process
   * @param text what, such as {@code append 41 "h2-90" ok, position 312}
   * @param remark why this line decides, or null for a line that only leads to it
   */
  public record Step(
      long index, long time, long until, String lane, String text, @Nullable String remark) {
    /**
     * The step of a whole operation, on the lane of its node, else its client, else its process.
     */
    public static Step of(Operation op, String text, @Nullable String remark) {
      String lane =
          op.node() != null
              ? op.node()
              : op.client() != null ? op.client() : "process " + op.process();
      long until = op.returnTime() == Operation.NEVER ? op.invokeTime() : op.returnTime();
      return new Step(op.invoked(), op.invokeTime(), until, lane, text, remark);
    }
  }
}
