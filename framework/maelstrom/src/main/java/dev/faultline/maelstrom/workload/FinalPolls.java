package dev.faultline.maelstrom.workload;

import dev.faultline.harness.gen.Generator;
import dev.faultline.harness.gen.Generator.Ask;
import dev.faultline.maelstrom.checker.KafkaLogs;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * One client polls logs from offset 0 until nothing new comes, since a poll may return only a part
 * of a log. It polls several keys at once. Some programs refuse that if one of them does not exist;
 * then it polls those keys one by one. It gives up when a poll is not answered.
 *
 * @param positions of the keys that are polled now; empty when all are done
 * @param next the first key that has not been polled
 * @param singly keys below this are polled one by one
 * @param end the first key that was never used
 * @param open whether a poll waits for its answer
 */
record FinalPolls(Map<String, Long> positions, long next, long singly, long end, boolean open)
    implements Generator {
  private static final int KEYS_AT_ONCE = 8;

  /** Polls the keys from 0 to below {@code end}. */
  static Generator upTo(long end) {
    return from(0, 0, end);
  }

  private static FinalPolls from(long first, long singly, long end) {
    long next = Math.min(end, first + (first < singly ? 1 : KEYS_AT_ONCE));
    Map<String, Long> positions = new TreeMap<>();
    LongStream.range(first, next).forEach(key -> positions.put(Long.toString(key), 0L));
    return new FinalPolls(positions, next, singly, end, false);
  }

  @Override
  public Step next(Context context) {
    if (positions.isEmpty()) {
      return new Step.Done();
    }
    if (open || context.free().isEmpty()) {
      return new Step.Wait(Long.MAX_VALUE, this);
    }
    Ask poll = new Ask(context.free().getFirst().client(), KafkaLogs.POLL, null, positions);
    return new Step.Do(poll, new FinalPolls(positions, next, singly, end, true));
  }

  @Override
  public Generator update(Context context, Completed done) {
    if (!open) {
      return this;
    }
    return switch (done.outcome()) {
      case OK -> {
        Map<String, Long> further = KafkaWorkload.afterPoll(done);
        yield further.equals(positions)
            ? from(next, singly, end)
            : new FinalPolls(further, next, singly, end, false);
      }
      case FAIL ->
          positions.size() > 1 ? from(next - positions.size(), next, end) : from(next, singly, end);
      case INFO -> from(end, singly, end);
    };
  }
}
