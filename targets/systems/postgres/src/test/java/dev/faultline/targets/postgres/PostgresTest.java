package dev.faultline.targets.postgres;

import dev.faultline.junit.SystemRun;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** PostgreSQL end to end, all runs at once since they mostly wait. */
class PostgresTest {
  @BeforeAll
  static void needsContainers() throws IOException, InterruptedException {
    SystemRun.needsContainers();
  }

  private static SystemRun run(String workload, String isolation) {
    return SystemRun.of(PostgresTest.class, "postgres", workload)
        .with("isolation", isolation)
        .lasting(4);
  }

  @Test
  void onlySerializableIsFreeOfLostUpdatesAndWriteSkew() {
    String faults =
        """
        {"faults": [
          {"id": "f1", "do": "link", "source": "c1", "target": "p1", "latency": "50ms",
           "from": {"at": "500ms"}, "for": "2s"},
          {"id": "f2", "do": "kill", "node": "p1", "from": {"at": "4s"}, "for": "500ms"}]}
        """;
    SystemRun.atOnce(
        () ->
            run("txn-rw-register", "read-committed")
                .with("level", "cursor-stability")
                .with("keys", "2")
                .breaksInTime("lost-update", "isolation"),
        () ->
            run("write-skew", "repeatable-read")
                .with("level", "serializable")
                .breaksInTime("write-skew", "isolation"),
        () -> run("txn-list-append", "serializable").plan(faults).lasting(6).holds("serializable"));
  }
}
