package dev.faultline.targets.ledger;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Hands the events to the views, in order, and exactly as they are in the log: so no event is
 * stored that the views do not get, and none is handed over that a crash could take back. A view
 * gets some events, confirms them when it has stored them, and gets the next ones. What it does not
 * confirm comes again, so it must know events that it has.
 */
final class Outbox {
  private static final int MOST = 100;

  private final Env env;
  private final EventLog log;

  /** The last position that each view has confirmed. */
  private final Map<String, Long> confirmed = new TreeMap<>();

  /** The views that were sent events, and have not confirmed them. */
  private final Set<String> busy = new TreeSet<>();

  Outbox(Env env, Settings settings, EventLog log) {
    this.env = env;
    this.log = log;
    // Nobody knows what a view has, until it says so when it gets the first events again.
    long from = settings.defect().takesFromLog() ? 0 : log.end();
    env.config().withRole(LedgerTarget.VIEW).forEach(view -> confirmed.put(view, from));
    beat();
  }

  /** Sends the next events to all that wait for some. */
  void offer() {
    confirmed.keySet().forEach(this::send);
  }

  /**
   * A view has stored all events up to a position. Only news is answered: if a repeated
   * confirmation had events sent again, each repetition would multiply the messages on their way.
   */
  void confirm(String view, long position) {
    if (position <= confirmed.getOrDefault(view, 0L)) {
      return;
    }
    confirmed.put(view, position);
    busy.remove(view);
    send(view);
  }

  private void send(String view) {
    List<Event> next = log.after(confirmed.getOrDefault(view, 0L), MOST);
    if (next.isEmpty() || !busy.add(view)) {
      return;
    }
    List<List<Object>> changes = new ArrayList<>();
    next.forEach(event -> changes.add(List.of(event.position(), event.account(), event.amount())));
    env.network().send(view, Message.of("events", "changes", changes));
  }

  private void beat() {
    busy.clear();
    offer();
    env.timers().after(Settings.BEAT, this::beat);
  }
}
