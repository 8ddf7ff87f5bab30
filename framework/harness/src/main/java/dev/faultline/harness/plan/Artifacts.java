package dev.faultline.harness.plan;

import java.util.Set;

/**
 * The artifacts that have what a class path may lack, so that an error can say what to add, as in
 * {@code dev.faultline:faultline-local}.
 */
public final class Artifacts {
  /** Has all environments, workloads and reports, and the {@link #TARGETS}. */
  private static final String ALL = "dev.faultline:faultline-test";

  private static final Set<String> ENVIRONMENTS = Set.of("containers", "local", "sim");
  private static final Set<String> TARGETS =
      Set.of(
          "channel",
          "coord",
          "cutover",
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
          "sidecar",
          "stream",
          "twopc",
          "urls",
          "zookeeper");

  /** Their client libraries are large, and could conflict with those of a project. */
  private static final Set<String> SEPARATE =
      Set.of("cassandra", "kafka", "kubernetes", "nats", "pulsar");

  private static final Set<String> WITH_POSTGRES = Set.of("cockroachdb", "yugabytedb");

  private Artifacts() {}

  /** What to add for an environment that is not there; empty if no artifact has it. */
  public static String ofEnvironment(String id) {
    return ENVIRONMENTS.contains(id) ? add("faultline-" + id) : "";
  }

  /** What to add for a target that is not there; empty if no artifact has it. */
  public static String ofTarget(String id) {
    if (SEPARATE.contains(id)) {
      return "add the dependency dev.faultline:faultline-target-%s, which brings its client library"
          .formatted(id);
    }
    String module = WITH_POSTGRES.contains(id) ? "postgres" : id;
    return TARGETS.contains(module) ? add("faultline-target-" + module) : "";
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
