package dev.faultline.targets.stream;

import dev.faultline.node.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads of this node's own log, up to its high-water mark. That may be behind that of the leader;
 * who wants all that is committed waits until it has come to where the leader was when asked.
 */
final class Reader {
  private final Replica replica;
  private final boolean readsCommitted;

  /** Reads that wait, by number. */
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  private long last;

  /** A read that waits for the leader's answer, and then for an offset. */
  private static final class Waiting {
    final long since;
    final Runnable then;
    long offset = Long.MAX_VALUE;

    Waiting(long since, Runnable then) {
      this.since = since;
      this.then = then;
    }
  }

  /** Takes a record. */
  interface Sink {
    void add(long offset, Object value);
  }

  Reader(Replica replica) {
    this.replica = replica;
    readsCommitted = replica.settings.defect().readsCommitted();
  }

  /**
   * Takes the records from an offset on that may be read, but for those that were removed.
   *
   * @param most as many are enough; the rest of a batch may follow
   */
  void read(long from, long most, Sink sink) {
    long end = readsCommitted ? replica.highWater() : replica.log.last().offset();
    long wanted = Math.min(most, end - from);
    for (Batch batch : replica.log.after(at -> at.offset() <= from, wanted)) {
      for (int i = 0; i < batch.values().size(); i++) {
        long offset = batch.base() + i;
        Object value = batch.values().get(i);
        if (value != null && offset >= from && offset < end) {
          sink.add(offset, value);
        }
      }
    }
  }

  /** Calls back when everything can be read that is committed now; never if no leader answers. */
  void whenCurrent(Runnable then) {
    if (!readsCommitted) {
      then.run();
      return;
    }
    long longest = replica.settings.election().toNanos() * 8;
    waiting.values().removeIf(read -> replica.now() - read.since > longest);
    last++;
    waiting.put(last, new Waiting(replica.now(), then));
    ask(last);
  }

  /** Another node leads: it is asked again. */
  void leaderKnown() {
    waiting.forEach((number, read) -> {
      if (read.offset == Long.MAX_VALUE) {
        ask(number);
      }
    });
  }

  private void ask(long number) {
    String leader = replica.leader();
    if (leader != null) {
      long life = replica.env.incarnation();
      replica.send(leader, Message.of("committed?", "number", number, "incarnation", life));
    }
  }

  void onCommitted(Message message) {
    Waiting read = waiting.get(message.integer("number"));
    if (read != null && message.integer("incarnation") == replica.env.incarnation()) {
      read.offset = message.integer("highWater");
      advanced();
    }
  }

  /** More can be read than before. */
  void advanced() {
    List<Runnable> ready = new ArrayList<>();
    waiting
        .values()
        .removeIf(read -> {
          boolean isReady = read.offset <= replica.highWater();
          if (isReady) {
            ready.add(read.then);
          }
          return isReady;
        });
    ready.forEach(Runnable::run);
  }

  /** What readers are told of where a record of a compacted log stands. */
  long shownAt(long offset, long place) {
    return replica.settings.defect().shownAt(offset, place);
  }
}
