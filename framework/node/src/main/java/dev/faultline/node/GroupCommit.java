package dev.faultline.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a node's state machine. Records change the state at once. Messages and events are
 * held back, in their order, until the records before them are durable; so nobody learns of a state
 * that a crash could undo. Records that gather during a sync share the next one.
 */
public final class GroupCommit {
  private static final Duration RETRY = Duration.ofMillis(200);

  private final Journal journal;
  private final Env env;
  private final Consumer<Message> apply;
  private final List<Runnable> waiting = new ArrayList<>();

  /** True at first, since the last incarnation may have left records that it never synced. */
  private boolean dirty = true;

  private GroupCommit(Env env, Journal journal, Consumer<Message> apply) {
    this.env = env;
    this.journal = journal;
    this.apply = apply;
  }

  /**
   * Opens a journal, and applies the records that it has.
   *
   * @param apply changes the state by a record, and does nothing else
   */
  public static GroupCommit replaying(Env env, String file, Consumer<Message> apply) {
    Journal journal = new Journal(env.disk(), file);
    journal.found().forEach(record -> apply.accept(new Message(record.map())));
    return new GroupCommit(env, journal, apply);
  }

  /** Appends a record and applies it. */
  public void commit(Message record) {
    journal.append(record.body());
    dirty = true;
    apply.accept(record);
  }

  /** As {@link Network#send}, when all records so far are durable. */
  public void send(String to, Message message) {
    whenDurable(() -> env.network().send(to, message));
  }

  /** As {@link Env#event}, when all records so far are durable. */
  public void event(String name, @Nullable Object... facts) {
    whenDurable(() -> env.event(name, facts));
  }

  /** Runs an action, at once if nothing is waited for. The action must not call this object. */
  public void whenDurable(Runnable action) {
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
    journal.durable(() -> release(count), () -> env.timers().after(RETRY, () -> sync(count)));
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
