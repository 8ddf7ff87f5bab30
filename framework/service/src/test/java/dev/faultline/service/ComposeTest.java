package dev.faultline.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.faultline.harness.Deployment.Extras;
import dev.faultline.harness.Deployment.Image;
import dev.faultline.harness.Deployment.NodeSpec;
import dev.faultline.harness.Setup;
import dev.faultline.harness.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Docker Compose files as people have them. */
@ExtendWith(InconclusiveRunRetry.class)
final class ComposeTest {
  private static final String TWO_TIERS =
      """
      x-kv: &kv
        image: acme/servers:test
        restart: always
      services:
        front:
          <<: *kv
          entrypoint: java -XX:TieredStopAtLevel=1 -cp /app dev.faultline.service.KvFront
          command: 8080 http://store:${STORE_PORT:-8080}
          ports: ["18080:8080"]
          depends_on: [store]
        store:
          <<: *kv
          command: [dev.faultline.service.KvServer, "8080", "/srv/kv/state", "KIND"]
          volumes: ["data:/srv/kv"]
      volumes:
        data:
      """;

  @TempDir private Path dir;

  private Path file(String text) throws IOException {
    return Files.writeString(dir.resolve("compose.yaml"), text);
  }

  /** The store behind the service is killed too, and keeps its volume. */
  @Test
  void aServiceAndItsStoreHoldUnderFaults() throws Exception {
    KvImage.build(dir.resolve("image"));
    ServiceResult result =
        Faultline.service(Service.compose(file(TWO_TIERS.replace("KIND", "correct"))))
            .registers(KvClient::new)
            .faults("kill", "pause", "partition")
            .time("20s")
            .directory(dir)
            .run();
    assertThat(result.assertHolds("linearizable").status()).isEqualTo("VALID");
  }

  @Test
  void aStoreThatForgetsIsFound() throws Exception {
    KvImage.build(dir.resolve("image"));
    Faultline.service(Service.compose(file(TWO_TIERS.replace("KIND", "memory"))))
        .registers(KvClient::new)
        .faults("kill")
        .time("20s")
        // With this seed the store dies twice.
        .seed(2)
        .directory(dir)
        .run()
        .assertBreaks("linearizable");
  }

  /** Only the store has a disk, and it needs the directory that its image has there. */
  @Test
  void aStoreThatDoesNotSyncIsFoundByAPowerLoss() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "a disk needs root");
    KvImage.build(dir.resolve("image"));
    String text =
        TWO_TIERS.replace("KIND", "correct").replace("restart: always", "environment: [NO_SYNC=1]");
    Faultline.service(Service.compose(file(text)))
        .registers(KvClient::new)
        .faults("kill.lose-unsynced")
        .time("16s")
        .directory(dir)
        .run()
        .assertBreaks("linearizable");
  }

  /** It has no node n1. */
  @Test
  void theSetupIsDoneAtTheFirstServiceForClients() throws Exception {
    List<InetSocketAddress> asked = new ArrayList<>();
    Target target =
        Faultline.service(Service.compose(file(TWO_TIERS)))
            .registers(KvClient::new)
            .setup(asked::add)
            .target("tiers");
    InetSocketAddress front = InetSocketAddress.createUnresolved("front", 1);
    InetSocketAddress store = InetSocketAddress.createUnresolved("store", 2);
    Setup setup = new Setup("correct", "containers", Map.of(), 0, 1, 0, Duration.ofSeconds(5), 1);
    java.util.Objects.requireNonNull(target.preparation(setup))
        .carryOut(Map.of("front", front, "store", store));
    assertThat(asked).containsExactly(front);
  }

  @Test
  void allFormsOfAServiceAreRead() throws Exception {
    Files.writeString(dir.resolve(".env"), "TAG=1.2\n");
    Files.writeString(dir.resolve("more.env"), "A=1\n# none\nB='two words'\n");
    Path file =
        file(
            """
            services:
              kv:
                image: acme/kv:${TAG}
                command: serve --name "my kv" --cost $$5
                env_file: more.env
                environment: {A: 3, C: }
                ports: [{target: 80, published: 8080}, "127.0.0.1:9090:90/tcp"]
                expose: [7000]
                volumes: ["./conf:/etc/kv:ro", "/var/lib/kv"]
            """);
    NodeSpec node = Service.compose(file).nodes().of(1).get(0);
    assertThat(node.id()).isEqualTo("kv");
    Image kv = (Image) node.launch();
    assertThat(kv.image()).isEqualTo("acme/kv:1.2");
    assertThat(kv.command()).containsExactly("serve", "--name", "my kv", "--cost", "$5");
    assertThat(kv.environment()).isEqualTo(Map.of("A", "3", "B", "two words", "C", ""));
    assertThat(kv.clientPort()).isEqualTo(80);
    assertThat(kv.peerPorts()).isEqualTo(List.of(80, 90, 7000));
    assertThat(kv.extras())
        .isEqualTo(
            new Extras(
                List.of(),
                Map.of("/etc/kv:ro", dir.resolve("conf").toString()),
                List.of("/var/lib/kv"),
                List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{kv: {image: a, ports: [80], privileged: true}}  | service kv: 'privileged' is not",
        "{kv: {build: ., ports: [80]}}                    | service kv: it has no 'image'",
        "{kv: {image: a}}                                 | no service publishes a port",
        "{kv: {image: a, ports: [80-90]}}                 | the port '80-90' is not supported",
        "{kv: {image: a, ports: [80], depends_on: [db]}}  | 'depends_on' of kv names",
        "{kv: {image: '${NONE_SUCH:?say it}', ports: [80]}} | needs the variable NONE_SUCH: say it",
        "[kv]                                             | services has to be a mapping",
      })
  void whatIsNotSupportedIsNamed(String services, String problem) throws IOException {
    Path file = file("services: " + services + "\n");
    assertThatThrownBy(() -> Service.compose(file))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(problem);
  }
}
