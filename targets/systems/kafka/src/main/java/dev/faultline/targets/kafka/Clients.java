package dev.faultline.targets.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.faultline.harness.Client.Context;
import dev.faultline.harness.servers.Relay;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The producers and consumers of one session, all on that session's own links. */
final class Clients implements AutoCloseable {
  static final Duration POLL = Duration.ofMillis(50);

  private final Relay relay;
  private final List<String> brokers;
  private final List<Runnable> closers = new ArrayList<>();

  Clients(Context context) throws IOException {
    relay = new Relay(context.endpoints(), Clients::translate);
    brokers = relay.ports().values().stream().map(port -> Relay.HOST + ":" + port).toList();
  }

  /**
   * Broker kN advertises {@code k.invalid:N}. In every kind of response the port follows the host,
   * and the relay's host is equally long, so the response need not be parsed.
   */
  static byte[] translate(DataInputStream in, Map<String, Integer> ports) throws IOException {
    int size = in.readInt();
    String response = int32(size) + new String(in.readNBytes(Math.max(0, size)), ISO_8859_1);
    for (var node : ports.entrySet()) {
      String advertised = "k.invalid" + int32(Integer.parseInt(node.getKey().substring(1)));
      response = response.replace(advertised, Relay.HOST + int32(node.getValue()));
    }
    return response.getBytes(ISO_8859_1);
  }

  private static String int32(int value) {
    return new String(ByteBuffer.allocate(4).putInt(value).array(), ISO_8859_1);
  }

  Producer<Long, Long> producer(Map<String, ?> own) {
    var producer = new KafkaProducer<Long, Long>(settings(own));
    closers.add(() -> producer.close(Duration.ZERO));
    return producer;
  }

  Consumer<Long, Long> consumer(Map<String, ?> own) {
    var consumer = new KafkaConsumer<Long, Long>(settings(own));
    closers.add(() -> consumer.close(CloseOptions.timeout(Duration.ofMillis(500))));
    return consumer;
  }

  /**
   * A member of the group that is named after its topic; a poll returns so many records at most.
   */
  Consumer<Long, Long> member(String topic, int records) {
    var own =
        Map.of("group.id", topic, "max.poll.records", records, "auto.offset.reset", "earliest");
    Consumer<Long, Long> member = consumer(own);
    member.subscribe(List.of(topic));
    return member;
  }

  /**
   * End offsets that cover every committed record. A deposed leader still answers with its old
   * ones, so this asks the leaders that each broker knows of. Two answers are enough: one of the
   * two brokers was in sync at the last commit.
   */
  Map<TopicPartition, Long> confirmedEnds(Set<TopicPartition> partitions) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    int silent = 0;
    for (String broker : brokers) {
      try (var fresh = new KafkaConsumer<>(settings(Map.of("bootstrap.servers", broker)))) {
        fresh.endOffsets(partitions).forEach((p, end) -> ends.merge(p, end, Math::max));
      } catch (TimeoutException e) {
        if (++silent > 1) {
          throw e;
        }
      }
    }
    return ends;
  }

  private Map<String, Object> settings(Map<String, ?> own) {
    Map<String, Object> all = new HashMap<>(Map.of("bootstrap.servers", brokers));
    var common = ResourceBundle.getBundle("dev.faultline.targets.kafka.client");
    common.keySet().forEach(name -> all.put(name, common.getString(name)));
    all.putAll(own);
    return all;
  }

  @Override
  public void close() throws IOException {
    try (relay) {
      closers.forEach(Runnable::run);
    }
  }
}
