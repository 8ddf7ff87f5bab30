package dev.faultline.maelstrom.node;

import dev.faultline.harness.EnvironmentException;
import dev.faultline.harness.PatternTarget;
import dev.faultline.harness.Target;
import dev.faultline.harness.plan.Catalog;
import dev.faultline.harness.plan.Planner;
import dev.faultline.harness.plan.Planner.ResolvedRun;
import dev.faultline.harness.plan.Request;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which target runs as a Maelstrom program.
 *
 * @param target {@code TARGET} or {@code TARGET:VARIANT}
 * @param workload Maelstrom's; empty if the target can serve none, so that it takes its own
 *     requests only
 */
public record NodeChoice(String target, String workload, Map<String, String> options) {
  /**
   * Checks what was asked for.
   *
   * @param asked Maelstrom's workload; null for the first that the target can serve
   * @throws EnvironmentException if it is no pattern target, or cannot serve the workload
   */
  public static NodeChoice of(String target, @Nullable String asked, Map<String, String> options) {
    Target whole = Catalog.target(target.split(":", 2)[0]);
    if (!(whole instanceof PatternTarget)) {
      throw new EnvironmentException(
          "%s is not written with the node kit; name one of: %s"
              .formatted(whole.id(), String.join(", ", Catalog.targetsIn("sim"))));
    }
    List<String> served =
        Translation.INTERFACES.keySet().stream()
            .filter(name -> general(whole, name) != null)
            .toList();
    if (asked != null && !served.contains(asked)) {
      throw new EnvironmentException(
          "--workload %s: %s cannot serve it; of Maelstrom's workloads it serves: %s"
              .formatted(asked, whole.id(), served.isEmpty() ? "none" : String.join(", ", served)));
    }
    NodeChoice choice =
        new NodeChoice(
            target, asked != null ? asked : served.isEmpty() ? "" : served.getFirst(), options);
    var unused = choice.plan(0);
    return choice;
  }

  /** The client interface of a target that serves a workload of Maelstrom; null if none does. */
  private static @Nullable String general(Target target, String workload) {
    return Translation.INTERFACES.getOrDefault(workload, List.of()).stream()
        .filter(target.interfaces()::contains)
        .findFirst()
        .orElse(null);
  }

  /** The target with a node for each process, or in its usual size if it cannot have so many. */
  ResolvedRun resolve(int processes) {
    try {
      return plan(processes);
    } catch (EnvironmentException otherSize) {
      return plan(0);
    }
  }

  private ResolvedRun plan(int nodes) {
    return Planner.resolve(
        Planner.plan(
            Request.builder(target)
                .workload(general(Catalog.target(target.split(":", 2)[0]), workload))
                .faults(List.of())
                .options(options)
                .seed(1L)
                .nodes(nodes)
                .build()));
  }
}
