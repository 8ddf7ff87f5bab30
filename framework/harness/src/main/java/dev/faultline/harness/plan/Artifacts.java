package dev.faultline.harness.plan;

import java.util.Set;

/**
 * The artifacts that have what a class path may lack, so that an error can say what to add, as in
 * {@code dev.faultline:faultline-local}.
 */
public final class Artifacts {
  /** Has all targets, environments, workloads and reports. */
  private static final String ALL = "dev.faultline:faultline-test";

  private static final Set<String> ENVIRONMENTS = Set.of("containers", "local", "sim");
  private static final Set<String> TARGETS =
      Set.of(
          "channel",
          "coord",
          "etcd",
          "gossip",
          "grants",
          "hlc",
          "ledger",
          "memcached",
          "pbft",
          "postgres",
          "raft",
          "redis",
          "reference",
          "register",
          "saga",
          "stream",
          "twopc",
          "zookeeper");

  private Artifacts() {}

  /** What to add for an environment that is not there; empty if no artifact has it. */
  public static String ofEnvironment(String id) {
    return ENVIRONMENTS.contains(id) ? add("faultline-" + id) : "";
  }

  /** What to add for a target that is not there; empty if no artifact has it. */
  public static String ofTarget(String id) {
    return TARGETS.contains(id) ? add("faultline-target-" + id) : "";
  }

  /** What to add if none of the standard workloads is there; else empty. */
  static String ofWorkloads() {
    boolean there =
        Catalog.workloads().stream()
            .anyMatch(w -> w.getClass().getPackageName().startsWith("dev.faultline.workloads"));
    return there ? "" : add("faultline-workloads");
  }

  /** What to add if there are no reports; else empty. */
  public static String ofReports() {
    return Catalog.reports().isEmpty() ? add("faultline-reports") : "";
  }

  private static String add(String artifact) {
    return "add the dependency dev.faultline:%s, or %s, which has all".formatted(artifact, ALL);
  }
}
