package dev.faultline.targets.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.Client;
import dev.faultline.harness.Client.Result;
import dev.faultline.json.Json;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Logs as streams, through one server. Offsets count from 0, sequence numbers from 1. */
final class Streams implements Client.Session {
  /** The client's server handed the message to no subscriber and no other server. */
  static final String NO_RESPONDERS = "503 No Responders";

  private static final int STREAM_NOT_FOUND = 10059;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Connection connection;
  private final int replicas;

  Streams(InetSocketAddress server, int replicas) throws IOException, InterruptedException {
    this.replicas = replicas;
    connection =
        Nats.connect(
            Options.builder()
                .server("nats://" + server.getHostString() + ":" + server.getPort())
                .ignoreDiscoveredServers()
                .noReconnect()
                .connectionTimeout(TIMEOUT)
                // The default listener writes to the terminal.
                .errorListener(new ErrorListener() {})
                .build());
  }

  /**
   * The state of a stream whose subject is its name. It is created if the cluster says that there
   * is none, also during a run: a power loss can take its definition together with its messages.
   */
  StreamInfo declare(String name) throws IOException, JetStreamApiException {
    try {
      return connection.jetStreamManagement().getStreamInfo(name);
    } catch (JetStreamApiException e) {
      if (e.getApiErrorCode() != STREAM_NOT_FOUND) {
        throw e;
      }
      var stream = StreamConfiguration.builder().name(name).replicas(replicas).allowDirect(true);
      return connection.jetStreamManagement().addStream(stream.build());
    }
  }

  @Override
  public Result invoke(Client.Invocation op) throws Exception {
    String stream = String.valueOf(op.key());
    if (op.f().equals("read")) {
      return read(stream, op.value() instanceof Long from ? from : 0);
    }
    try {
      byte[] value = String.valueOf(op.value()).getBytes(UTF_8);
      return new Result.Ok(connection.jetStream().publish(stream, value).getSeqno() - 1);
    } catch (IOException e) {
      // The library tells the status only in the text.
      if (!String.valueOf(e.getMessage()).contains(NO_RESPONDERS)) {
        throw e;
      }
      return new Result.Fail(NO_RESPONDERS);
    }
  }

  /** The leader says where the log ends, since the replica that sends the messages may lag. */
  private Result read(String stream, long from) throws Exception {
    StreamInfo info = declare(stream);
    if (info.getClusterInfo() == null || info.getClusterInfo().getLeader() == null) {
      return new Result.Info("the stream has no leader");
    }
    long end = info.getStreamState().getLastSequence();
    Subscription inbox = connection.subscribe(connection.createInbox());
    String batch = Json.write(Map.of("seq", from + 1, "batch", Math.max(1, end - from)));
    connection.publish("$JS.API.DIRECT.GET." + stream, inbox.getSubject(), batch.getBytes(UTF_8));
    List<List<Long>> entries = new ArrayList<>();
    for (long sequence = from; sequence < end; ) {
      Message message = inbox.nextMessage(TIMEOUT);
      if (message == null || message.isStatusMessage()) {
        return new Result.Info("the replica's answer ends before the leader's log");
      }
      sequence = Long.parseLong(message.getHeaders().getFirst("Nats-Sequence"));
      entries.add(List.of(sequence - 1, Long.parseLong(new String(message.getData(), UTF_8))));
    }
    inbox.unsubscribe();
    return new Result.Ok(entries);
  }

  @Override
  public void close() throws InterruptedException {
    connection.close();
  }
}
