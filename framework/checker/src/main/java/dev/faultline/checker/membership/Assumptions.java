package dev.faultline.checker.membership;

import dev.faultline.json.Durations;
import java.time.Duration;
import java.util.List;

/**
 * Under which a view is judged. Times are nanoseconds.
 *
 * @param members empty for the nodes that answered a view
 * @param bound for how long something must have been so before a view has to show it
 * @param stall a node that answered no view for longer may have stalled; 0 if nodes never stall
 * @param delay latency of a link that must not cause a suspicion
 */
record Assumptions(List<String> members, long bound, long stall, long delay) {
  /** The bound, for a sentence. */
  String boundText() {
    return Durations.format(Duration.ofNanos(bound));
  }
}
