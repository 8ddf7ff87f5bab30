package dev.faultline.maelstrom.process;

import dev.faultline.harness.EnvironmentException;
import dev.faultline.harness.reaper.Processes;
import dev.faultline.harness.reaper.Signals;
import dev.faultline.json.Json;
import dev.faultline.json.JsonException;
import dev.faultline.maelstrom.process.Mishaps.Kind;
import dev.faultline.node.Env;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import dev.faultline.node.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A process as a node of the simulator: messages become lines of its input, and lines of its output
 * become messages. It is greeted with {@code init} before it gets anything else. If it ends by
 * itself, that is told and it is started again.
 */
final class ProgramNode implements Node {
  /** The client that greets nodes. */
  static final String GREETER = "c0";

  private static final Duration RESTART = Duration.ofSeconds(1);

  /** In lockstep, how long a process may work on one message. */
  private static final Duration SETTLE = Duration.ofSeconds(3);

  /** For so long the wait for it does not sleep: most messages take less. */
  private static final long SPIN = 300_000;

  private final ProgramRun run;
  private final NodeFiles files;
  private final Deque<Envelope> waiting = new ArrayDeque<>();
  private Env env;
  private @Nullable NodeProcess process;
  private @Nullable String failure;
  private long stderrBefore;
  private long launches;

  /** How many greetings it has answered. */
  private int greeted;

  /** Whether it has been started, and has written nothing yet. */
  private boolean booting;

  private boolean paused;
  private boolean idle;

  ProgramNode(ProgramRun run, NodeFiles files) {
    this.run = run;
    this.files = files;
  }

  @Override
  public void start(Env env) {
    this.env = env;
    launch();
  }

  private void launch() {
    stderrBefore = files.stderrSize();
    greeted = 0;
    failure = null;
    booting = true;
    try {
      process = run.workspace().launch(env.self());
    } catch (IOException e) {
      failure = "cannot be started: " + e.getMessage();
      run.mishaps().add(env, Kind.CRASHED, failure);
      return;
    }
    greet();
    if (run.begun()) {
      long launch = ++launches;
      Timers.Timer unused =
          env.timers()
              .after(
                  run.startBound(),
                  () -> {
                    if (launch == launches && process != null && !serves()) {
                      run.mishaps()
                          .add(
                              env,
                              Kind.SILENT,
                              "started again, it " + (failure == null ? silence() : failure));
                    }
                  });
      settle();
    }
  }

  private void greet() {
    Message greeting = run.greetings(env.self()).get(greeted);
    write(new Envelope(GREETER, env.self(), greeting.with("msg_id", greeted + 1L).body()));
  }

  /** Whether it has answered all greetings. */
  boolean serves() {
    return greeted == run.greetings(env.self()).size();
  }

  @Override
  public void onMessage(String from, Message message) {
    Envelope envelope = Envelope.of(from, env.self(), message);
    // A node may call services and other nodes before it answers init.
    if (serves() || (!booting && !run.isClient(envelope.src()))) {
      // What it has written before now does not answer this message.
      poll();
      write(envelope);
      settle();
    } else {
      waiting.add(envelope);
    }
  }

  /** Hands it a message before virtual time has begun. */
  void deliverAtStart(String from, Message message) {
    Envelope envelope = Envelope.of(from, env.self(), message);
    if (booting) {
      waiting.add(envelope);
    } else {
      write(envelope);
    }
  }

  private void write(Envelope envelope) {
    NodeProcess to = process;
    if (to == null) {
      return;
    }
    idle = false;
    String line = envelope.line(run.nextId());
    files.log("<", line);
    if (!to.write(line)) {
      run.mishaps()
          .add(
              env, Kind.UNREAD, "it reads too slowly, so this was dropped: " + Mishaps.quote(line));
    }
  }

  /** In lockstep, waits until it has done what its input asks for, and sends what it wrote. */
  void settle() {
    while (run.pacer().lockstep()) {
      NodeProcess watched = process;
      if (watched == null) {
        return;
      }
      List<String> lines = new ArrayList<>();
      long begin = System.nanoTime();
      long bound = (booting ? run.startBound() : SETTLE).toNanos();
      while (!watched.settled()
          || (booting && lines.isEmpty() && watched.alive() && !watched.idle())) {
        watched.read(lines);
        long waited = System.nanoTime() - begin;
        if (waited > bound
            || lines.size() > ProgramRun.MOST_AT_ONCE
            || Thread.currentThread().isInterrupted()) {
          run.pacer().leave(env.self() + " did not come to rest after a message");
          break;
        } else if (waited < SPIN) {
          Thread.yield();
        } else {
          LockSupport.parkNanos(Math.min(waited / 8, 1_000_000));
        }
      }
      if (!take(watched, lines)) {
        return;
      }
    }
  }

  /** Whether it has written something, or has ended. */
  boolean hasNews() {
    return process != null && !paused && (process.hasOutput() || !process.alive());
  }

  /** Sends what it has written by itself. */
  void poll() {
    NodeProcess watched = process;
    if (watched == null || !hasNews()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    watched.read(lines);
    if (!booting) {
      run.pacer()
          .leave(
              env.self()
                  + (watched.alive() ? " wrote" : " ended")
                  + " without having just got a message");
    }
    if (take(watched, lines)) {
      settle();
    }
  }

  /**
   * Acts on lines of its output, and on its end.
   *
   * @return whether it was given more input
   */
  private boolean take(NodeProcess from, List<String> lines) {
    boolean ended = !from.alive();
    if (ended) {
      from.read(lines);
    }
    boolean wasBooting = booting;
    int before = greeted;
    List<Envelope> outgoing = new ArrayList<>();
    for (String line : lines) {
      files.log(">", line);
      Envelope envelope = envelope(line);
      if (envelope != null) {
        booting = false;
        outgoing.add(envelope);
      }
    }
    // The threads of a process race to write to different receivers.
    outgoing.sort(Comparator.comparing(Envelope::dest));
    outgoing.forEach(this::send);
    if (ended) {
      crashed(from);
      return false;
    }
    boolean more = greeted > before && !serves();
    if (more) {
      greet();
    } else if (greeted > before) {
      run.workspace().guard(from.rememberFamily());
    }
    if (greeted > before || (wasBooting && !booting)) {
      more |= release();
    }
    return more;
  }

  /** Hands it the messages that have waited and that it can take now; whether there were any. */
  private boolean release() {
    List<Envelope> due = waiting.stream().filter(e -> serves() || !run.isClient(e.src())).toList();
    waiting.removeIf(e -> serves() || !run.isClient(e.src()));
    due.forEach(this::write);
    return !due.isEmpty();
  }

  private @Nullable Envelope envelope(String line) {
    if (line.isBlank()) {
      return null;
    }
    Envelope envelope;
    try {
      envelope = Envelope.parse(line);
    } catch (JsonException e) {
      String why =
          line.length() >= NodeProcess.LONGEST_LINE
              ? "longer than 16 MB"
              : line.strip().startsWith("{") ? e.getMessage() : "log to stderr instead";
      run.mishaps()
          .add(env, Kind.MALFORMED, "not a message (%s): %s".formatted(why, Mishaps.quote(line)));
      return null;
    }
    if (!run.exists(envelope.dest())) {
      run.mishaps()
          .add(
              env,
              Kind.UNKNOWN_DESTINATION,
              "nobody has the name in 'dest': " + Mishaps.quote(line));
      return null;
    }
    if (!run.exists(envelope.src())) {
      run.mishaps()
          .add(env, Kind.UNKNOWN_SOURCE, "nobody has the name in 'src': " + Mishaps.quote(line));
      return new Envelope(env.self(), envelope.dest(), envelope.body());
    }
    return envelope;
  }

  private void send(Envelope envelope) {
    Message message = envelope.message(env.self());
    if (!envelope.dest().equals(GREETER)) {
      run.send(env, envelope.dest(), message);
    } else if (!serves() && Objects.equals(message.field("in_reply_to"), greeted + 1L)) {
      if (message.type().equals(awaited() + "_ok")) {
        greeted++;
      } else {
        failure =
            "answered %s with %s".formatted(awaited(), Mishaps.quote(Json.write(envelope.body())));
      }
    }
  }

  /** The type of the greeting that it has not answered yet. */
  private String awaited() {
    return run.greetings(env.self()).get(greeted).type();
  }

  private void crashed(NodeProcess gone) {
    String words = files.lastWords(stderrBefore);
    String why = "exit code " + gone.exitCode() + (words.isEmpty() ? "" : "; " + words);
    failure = "ended with " + why;
    kill();
    run.mishaps().add(env, Kind.CRASHED, why);
    Timers.Timer unused = env.timers().after(RESTART, this::launch);
  }

  /** Why it will not serve; null if it may yet. */
  @Nullable String failure() {
    return failure;
  }

  /** What may have kept it from answering its greeting, and what to do. */
  String silence() {
    String rest = process == null ? "" : process.unfinishedLine();
    String mishap = run.mishaps().firstOf(env.self());
    return "did not answer %s with %s_ok and its msg_id as in_reply_to; %s"
        .formatted(
            awaited(),
            awaited(),
            mishap != null
                ? mishap
                : rest.isEmpty()
                    ? "flush standard output after each line"
                    : "this lacks a line end: " + Mishaps.quote(rest));
  }

  /** Whether it is known to do nothing until it gets a message. */
  boolean knownIdle() {
    return process == null || idle;
  }

  /** As {@link #knownIdle}, after a look at it. */
  boolean checkIdle() {
    if (process != null && !idle && !paused) {
      idle = process.idle();
    }
    return knownIdle();
  }

  List<ProcessHandle> processes() {
    return process == null ? List.of() : process.family();
  }

  /** Stops or continues its processes. */
  void pause(boolean frozen) throws InterruptedException {
    if (frozen && run.pacer().lockstep()) {
      // A stopped process does not show its timers. Unless it has none, the pause takes real time.
      boolean unused = ProgramRun.await(Duration.ofMillis(50), this::checkIdle);
    }
    for (ProcessHandle member : processes()) {
      try {
        char unused =
            frozen
                ? Signals.stop(env.self(), member.pid())
                : Signals.resume(env.self(), member.pid());
      } catch (EnvironmentException e) {
        if (Processes.alive(member.pid())) {
          throw e;
        }
      }
    }
    paused = frozen;
    idle &= frozen;
  }

  void kill() {
    NodeProcess running = process;
    process = null;
    waiting.clear();
    if (running != null) {
      running.kill();
    }
  }
}
