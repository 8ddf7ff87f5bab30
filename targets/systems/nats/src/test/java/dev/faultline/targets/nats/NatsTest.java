package dev.faultline.targets.nats;

import dev.faultline.junit.SystemRun;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** NATS end to end. */
class NatsTest {
  @BeforeAll
  static void needsNats() throws IOException, InterruptedException {
    SystemRun.needs("nats");
  }

  @Test
  void aStreamOutlivesALeaderThatIsCutOff() throws IOException {
    SystemRun.of(NatsTest.class, "nats", "append-log")
        .planned("docs/plans/nats-cut-leader.json")
        .lasting(20)
        .holds("cut-leader");
  }
}
