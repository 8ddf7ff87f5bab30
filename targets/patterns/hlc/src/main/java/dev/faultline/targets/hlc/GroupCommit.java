package dev.faultline.targets.hlc;

import dev.faultline.node.Journal;
import dev.faultline.node.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Holds actions back, in their order, until the records appended before them are durable. */
final class GroupCommit {
  private static final Duration RETRY = Duration.ofMillis(200);

  private final Journal journal;
  private final Timers timers;
  private final List<Runnable> waiting = new ArrayList<>();

  /** True at first, since the last incarnation may have left records that it never synced. */
  private boolean dirty = true;

  GroupCommit(Journal journal, Timers timers) {
    this.journal = journal;
    this.timers = timers;
  }

  void append(String type, Object content) {
    journal.append(Map.of(type, content));
    dirty = true;
  }

  /** Runs an action, at once if nothing is waited for. The action must not call this object. */
  void whenDurable(Runnable action) {
    waiting.add(action);
    if (waiting.size() == 1) {
      flush();
    }
  }

  private void flush() {
    int count = waiting.size();
    if (dirty) {
      dirty = false;
      sync(count);
    } else {
      release(count);
    }
  }

  private void sync(int count) {
    journal.durable(() -> release(count), () -> timers.after(RETRY, () -> sync(count)));
  }

  private void release(int count) {
    List<Runnable> ready = waiting.subList(0, count);
    ready.forEach(Runnable::run);
    ready.clear();
    if (!waiting.isEmpty()) {
      flush();
    }
  }
}
