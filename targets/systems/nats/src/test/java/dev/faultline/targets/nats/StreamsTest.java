package dev.faultline.targets.nats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.Client.Invocation;
import dev.faultline.harness.Client.Result;
import io.nats.client.JetStreamApiException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the answers of a scripted server mean, through the real client library. */
class StreamsTest {
  private static final String PLAIN = "NATS/1.0\r\nA: b\r\n\r\n";

  private static String stream(String cluster, int last) {
    return PLAIN
        + "{\"created\":\"2026-01-01T00:00:00Z\",\"config\":{\"name\":\"p1\"},\"cluster\":{%s},\"state\":{\"last_seq\":%d}}"
            .formatted(cluster, last);
  }

  private static String led(int last) {
    return stream("\"leader\":\"n1\"", last);
  }

  private static String error(int code) {
    return PLAIN
        + "{\"error\":{\"code\":503,\"err_code\":%d,\"description\":\"no\"}}".formatted(code);
  }

  private static String status(int code) {
    return "NATS/1.0 " + code + "\r\n\r\n";
  }

  @Test
  void anAcknowledgementGivesTheOffset() throws Exception {
    assertThat(invoke("append", PLAIN + "{\"stream\":\"p1\",\"seq\":5}"))
        .isEqualTo(new Result.Ok(4L));
  }

  @Test
  void onlyAnAppendThatReachedNobodyFails() throws Exception {
    assertThat(invoke("append", status(503))).isEqualTo(new Result.Fail(Streams.NO_RESPONDERS));
    assertThatThrownBy(() -> invoke("append", error(10008)))
        .isInstanceOf(JetStreamApiException.class);
  }

  @Test
  void aReadIsOkOnlyIfItReachesTheEndThatALeaderNamed() throws Exception {
    String first = "NATS/1.0\r\nNats-Sequence: 1\r\n\r\n7";
    assertThat(invoke("read", led(1), first)).isEqualTo(new Result.Ok(List.of(List.of(0L, 7L))));
    assertThat(invoke("read", led(1), status(404))).isInstanceOf(Result.Info.class);
    assertThat(invoke("read", stream("", 1), first)).isInstanceOf(Result.Info.class);
  }

  @Test
  void onlyAStreamThatIsGoneIsCreatedAgain() throws Exception {
    assertThat(invoke("read", error(10059), led(0))).isEqualTo(new Result.Ok(List.of()));
    assertThatThrownBy(() -> invoke("read", error(10008), led(0)))
        .isInstanceOf(JetStreamApiException.class);
  }

  /** Each answer is the headers and the body of the message that the next request gets. */
  private static Result invoke(String f, String... answers) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> serve(server, List.of(answers).iterator()));
      try (Streams streams = new Streams((InetSocketAddress) server.getLocalSocketAddress(), 3)) {
        return streams.invoke(new Invocation("c1", "n1", f, "p1", 0L));
      }
    }
  }

  private static void serve(ServerSocket server, Iterator<String> answers) {
    try (Socket client = server.accept()) {
      var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      var out = new PrintStream(client.getOutputStream(), true, UTF_8);
      out.print("INFO {\"version\":\"2.14.4\",\"headers\":true,\"max_payload\":9999}\r\n");
      String subscription = "";
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("PING")) {
          out.print("PONG\r\n");
        } else if (words[0].equals("SUB")) {
          subscription = words[words.length - 1];
        } else if (words[0].endsWith("PUB") && answers.hasNext()) {
          String answer = answers.next();
          int headers = answer.indexOf("\r\n\r\n") + 4;
          out.printf(
              "HMSG %s %s %d %d\r\n%s\r\n",
              words[2], subscription, headers, answer.length(), answer);
        }
      }
    } catch (IOException expected) {
      // The client may leave before it has read the last answer.
    }
  }
}
