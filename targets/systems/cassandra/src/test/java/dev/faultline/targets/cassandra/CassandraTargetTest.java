package dev.faultline.targets.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.spec.Claim;
import dev.faultline.spec.FaultPlan;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CassandraTargetTest {
  private final CassandraTarget target = new CassandraTarget();

  private List<String> claimed(String consistency, String sync) {
    Map<String, String> options = Map.of("consistency", consistency, "commitlog-sync", sync);
    return target.claims().stream()
        .filter(claim -> claim.outside(FaultPlan.NONE, options) == null)
        .map(Claim::property)
        .toList();
  }

  @Test
  void weakerOptionsClaimLess() {
    assertThat(claimed("serial", "batch")).contains("linearizable", "set.linearizable");
    assertThat(claimed("quorum", "batch"))
        .contains("set.no-lost-add", "counter.within-bounds")
        .doesNotContain("linearizable", "set.linearizable");
    assertThat(claimed("serial", "periodic")).containsExactly("node.no-crash");
  }

  @Test
  void plainWritesAreNotMixedWithCompareAndSet() {
    assertThat(target.defaults("correct", Map.of("consistency", "quorum")))
        .containsEntry("cas", "false");
    assertThat(target.defaults("correct", Map.of("consistency", "serial")))
        .containsEntry("cas", "true");
  }

  @Test
  void aProbeIsOneWholeFrame() {
    byte[] frame = target.probe(9042, 1000);
    assertThat(frame).hasSize(1000);
    assertThat(ByteBuffer.wrap(frame).getInt(5)).isEqualTo(991);
    assertThat(target.probe(9042, 1)).hasSize(9);
  }
}
