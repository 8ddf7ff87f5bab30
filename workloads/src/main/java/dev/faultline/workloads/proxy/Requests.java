package dev.faultline.workloads.proxy;

import dev.faultline.harness.Workload;
import dev.faultline.harness.gen.Generator;
import dev.faultline.harness.gen.Generators;
import dev.faultline.workloads.WorkloadSupport;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The requests of this package. Each tells the backend how to behave, so that errors need no fault:
 * {@code {id, work, timeout, errors}} asks it to take {@code work} nanoseconds, and to answer the
 * first {@code errors} attempts with an error.
 */
final class Requests {
  static final String SHAPE = "{id, work, timeout, errors}";

  private Requests() {}

  /** Longer on real machines, where a stall is no sign of downtime. */
  static Duration deadline(Workload.Plan plan) {
    return Duration.ofMillis(WorkloadSupport.simulated(plan) ? 500 : 3_000);
  }

  /**
   * @param id unique in the run; null for a request that is not judged at the backends
   */
  static Object value(Workload.Plan plan, @Nullable String id, Duration work, long errors) {
    long timeout = deadline(plan).toNanos() * 4 / 5;
    return WorkloadSupport.fields(
        "id", id, "work", work.toNanos(), "timeout", timeout, "errors", errors);
  }

  /** One request at the end, which shows that the proxy serves again. */
  static Generator last(Workload.Plan plan, String f, String key) {
    return Generators.onDuty(
        "caller",
        Generators.once(
            "proxy/final", Generators.call(f, key, value(plan, null, Duration.ZERO, 0))));
  }
}
