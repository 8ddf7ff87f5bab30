package dev.faultline.workloads.watch;

import dev.faultline.harness.gen.Generator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Streams of watches, one for each watcher. Each goes on from where its last answer ended, and from
 * there again when there was no answer. One that is refused, since what it asked for was compacted,
 * begins anew at the first revision that is there. Now and then two streams change places, so that
 * each goes on at another node.
 *
 * @param gap time between two watches of a client, nanoseconds
 * @param moves share of answers after which the stream changes places, percent
 * @param rewinds share of answers after which the stream begins anew, percent
 * @param told answers so far
 */
record WatchScript(List<Stream> streams, long gap, int moves, int rewinds, long told)
    implements Generator {
  /** From the first revision that is there. */
  private static final long FIRST = 0;

  /**
   * One stream.
   *
   * @param from the revision to go on at, or {@link #FIRST}
   * @param due when its client watches again, nanoseconds since the run's start
   */
  record Stream(String client, long from, long due) {
    private Stream at(long revision) {
      return new Stream(client, revision, due);
    }
  }

  static WatchScript of(List<String> clients, long gap, int moves, int rewinds) {
    return new WatchScript(
        clients.stream().map(c -> new Stream(c, 1, 0)).toList(), gap, moves, rewinds, 0);
  }

  @Override
  public Step next(Context context) {
    long until = Long.MAX_VALUE;
    for (Stream stream : streams) {
      if (context.only(stream.client).free().isEmpty()) {
        continue;
      }
      if (stream.due <= context.now()) {
        Map<String, Long> from = stream.from == FIRST ? null : Map.of("from", stream.from);
        return new Step.Do(new Ask(stream.client, "watch", null, from), this);
      }
      until = Math.min(until, stream.due);
    }
    return new Step.Wait(until, this);
  }

  @Override
  public Generator update(Context context, Completed done) {
    int own = place(done.client());
    if (own < 0) {
      return this;
    }
    Stream before = streams.get(own);
    List<Stream> all = new ArrayList<>(streams);
    boolean rewind = rewinds > 0 && context.random("watch/rewind", told).nextInt(100) < rewinds;
    all.set(
        own,
        new Stream(before.client, rewind ? FIRST : position(before, done), context.now() + gap));
    if (moves > 0) {
      RandomGenerator random = context.random("watch/move", told);
      int other = random.nextInt(all.size());
      // One that waits for an answer will go on from that answer.
      if (random.nextInt(100) < moves && isFree(context, all.get(other))) {
        long from = all.get(own).from;
        all.set(own, all.get(own).at(all.get(other).from));
        all.set(other, all.get(other).at(from));
      }
    }
    return new WatchScript(Collections.unmodifiableList(all), gap, moves, rewinds, told + 1);
  }

  private static long position(Stream stream, Completed done) {
    Object next = done.output() instanceof Map<?, ?> map ? map.get("next") : null;
    return switch (done.outcome()) {
      case OK -> next instanceof Number n ? Math.max(stream.from, n.longValue()) : stream.from;
      case FAIL -> FIRST;
      case INFO -> stream.from;
    };
  }

  private static boolean isFree(Context context, Stream stream) {
    return !context.only(stream.client).free().isEmpty();
  }

  private int place(@Nullable String client) {
    for (int i = 0; i < streams.size(); i++) {
      if (streams.get(i).client.equals(client)) {
        return i;
      }
    }
    return -1;
  }
}
