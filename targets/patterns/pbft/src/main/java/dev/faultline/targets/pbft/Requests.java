package dev.faultline.targets.pbft;

import java.util.LinkedHashMap;
import java.util.Map;

/** The requests that a replica waits to execute: the newest of each session, the oldest first. */
final class Requests {
  private final Context context;
  private final Execution execution;
  private final Map<String, Pending> bySession = new LinkedHashMap<>();

  private static final class Pending {
    Statement request;
    boolean proposed;
    int beats;

    /** The request from whose arrival the beats are counted. */
    Statement timed;

    Pending(Statement request) {
      this.request = request;
      timed = request;
    }
  }

  Requests(Context context, Execution execution) {
    this.context = context;
    this.execution = execution;
  }

  /** A session that gives a request up for a newer one keeps the time that it has waited. */
  void add(Statement request) {
    if (execution.isDone(request)) {
      execution.reply(request);
      return;
    }
    Pending pending = bySession.computeIfAbsent(request.session(), s -> new Pending(request));
    if (request.sequence() > pending.request.sequence()) {
      pending.request = request;
      pending.proposed = false;
    }
  }

  boolean isEmpty() {
    return bySession.isEmpty();
  }

  /** Returns whether any was executed. */
  boolean removeExecuted() {
    return bySession.values().removeIf(pending -> execution.isDone(pending.request));
  }

  void propose(Ordering ordering) {
    for (Pending pending : bySession.values()) {
      pending.proposed = pending.proposed || ordering.propose(pending.request);
    }
  }

  void onNewView() {
    for (Pending pending : bySession.values()) {
      pending.proposed = false;
      pending.beats = 0;
    }
  }

  /** Passes late requests on to the primary, and returns the longest wait in beats. */
  int beat() {
    long view = context.log().view();
    int longest = 0;
    for (Pending pending : bySession.values()) {
      if (execution.isDone(pending.timed)) {
        pending.timed = pending.request;
        pending.beats = 0;
      }
      pending.beats++;
      longest = Math.max(longest, pending.beats);
      if (pending.beats % 2 == 0 && !context.isPrimaryOf(view)) {
        context.send(context.settings().primary(view), pending.request);
      }
    }
    return longest;
  }
}
