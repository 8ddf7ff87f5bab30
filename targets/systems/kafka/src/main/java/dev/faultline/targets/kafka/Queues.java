package dev.faultline.targets.kafka;

import dev.faultline.harness.Client.Context;
import dev.faultline.harness.Client.Invocation;
import dev.faultline.harness.Client.Result;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** A queue is a topic with a consumer group: a dequeue polls one record and commits its offset. */
final class Queues extends Logs {
  /** Records are waiting, but this member got none, and committed nothing. */
  static final String NOT_DELIVERED = "nothing for this member";

  /** The image's {@code num.partitions}. */
  static final int PARTITIONS = 3;

  private final Map<String, Consumer<Long, Long>> members = new HashMap<>();

  Queues(Context context) throws IOException {
    super(context);
  }

  @Override
  public Result invoke(Invocation op) throws Exception {
    String topic = String.valueOf(op.key());
    if (op.value() instanceof Long element) {
      append(topic, Math.floorMod(element, PARTITIONS), element);
      return new Result.Ok(null);
    }
    Consumer<Long, Long> member = members.computeIfAbsent(topic, name -> clients.member(name, 1));
    ConsumerRecords<Long, Long> records = member.poll(Clients.POLL);
    if (records.isEmpty()) {
      return knownEmpty(member, topic) ? new Result.Ok(null) : new Result.Fail(NOT_DELIVERED);
    }
    member.commitSync(records.nextOffsets());
    return new Result.Ok(records.iterator().next().value());
  }

  /** An empty poll proves nothing, since other members may own the partitions. */
  private boolean knownEmpty(Consumer<Long, Long> member, String topic) {
    Set<TopicPartition> all =
        Set.copyOf(
            IntStream.range(0, PARTITIONS).mapToObj(p -> new TopicPartition(topic, p)).toList());
    try {
      var committed = member.committed(all);
      return reached(committed, reader.endOffsets(all))
          && reached(committed, clients.confirmedEnds(all));
    } catch (TimeoutException unknown) {
      return false;
    }
  }

  /** Whether the group has consumed each partition to its end. */
  static boolean reached(
      Map<TopicPartition, OffsetAndMetadata> committed, Map<TopicPartition, Long> ends) {
    return ends.entrySet().stream()
        .allMatch(end -> {
          OffsetAndMetadata next = committed.get(end.getKey());
          return (next == null ? 0 : next.offset()) >= end.getValue();
        });
  }
}
