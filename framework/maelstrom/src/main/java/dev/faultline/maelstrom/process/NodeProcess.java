package dev.faultline.maelstrom.process;

import dev.faultline.harness.EnvironmentException;
import dev.faultline.harness.reaper.Processes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One process of a program, with its standard input and output as lines. No call waits for it. */
final class NodeProcess {
  /** Of a longer line only so many bytes are kept. */
  static final int LONGEST_LINE = 16 << 20;

  /** So many lines wait for a process that does not read; more are dropped. */
  private static final int BACKLOG = 100_000;

  private static final Duration DEATH = Duration.ofSeconds(5);

  private final Process process;
  private final ThreadStates threads;
  private final BlockingQueue<byte[]> input = new LinkedBlockingQueue<>(BACKLOG);
  private final AtomicInteger unwritten = new AtomicInteger();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Thread writer;
  private List<ProcessHandle> started = List.of();

  NodeProcess(ProcessBuilder builder) throws IOException {
    process = builder.start();
    threads = new ThreadStates(process.pid());
    writer = Thread.ofPlatform().daemon().name("stdin-" + process.pid()).start(this::writeAll);
  }

  long pid() {
    return process.pid();
  }

  /** The process and those that it has started. */
  List<ProcessHandle> family() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
  }

  /** Notes the processes that it has started, so that they are killed also if it ends first. */
  List<ProcessHandle> rememberFamily() {
    started = process.descendants().toList();
    return started;
  }

  boolean alive() {
    return process.isAlive();
  }

  int exitCode() {
    return process.exitValue();
  }

  /** Hands a line to its standard input; false if it is too far behind. */
  boolean write(String text) {
    unwritten.incrementAndGet();
    boolean taken = input.offer((text + "\n").getBytes(StandardCharsets.UTF_8));
    if (!taken) {
      unwritten.decrementAndGet();
    }
    return taken;
  }

  private void writeAll() {
    try (OutputStream out = process.getOutputStream()) {
      while (true) {
        byte[] bytes = input.take();
        try {
          out.write(bytes);
          out.flush();
        } catch (IOException itsInputIsClosed) {
          // If it has ended, that is noticed and told.
        }
        unwritten.decrementAndGet();
      }
    } catch (IOException | InterruptedException ended) {
      // It was killed.
    }
  }

  boolean hasOutput() {
    try {
      return process.getInputStream().available() > 0;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Adds the whole lines that it has written by now. */
  void read(List<String> lines) {
    try {
      InputStream in = process.getInputStream();
      byte[] bytes = in.readNBytes(in.available());
      int from = 0;
      for (int i = 0; i <= bytes.length; i++) {
        if (i < bytes.length && bytes[i] != '\n') {
          continue;
        }
        line.write(bytes, from, Math.min(i - from, LONGEST_LINE - line.size()));
        from = i + 1;
        if (i < bytes.length) {
          lines.add(line.toString(StandardCharsets.UTF_8));
          line.reset();
        }
      }
    } catch (IOException closed) {
      // It has ended, and that is noticed and told.
    }
  }

  /** What it has written after its last line end. */
  String unfinishedLine() {
    return line.toString(StandardCharsets.UTF_8);
  }

  /** Whether it has done all that its input so far asks for, and all its output was read. */
  boolean settled() {
    return unwritten.get() == 0 && (!alive() || threads.asleep()) && !hasOutput();
  }

  /** Whether it is settled, and has no timer. */
  boolean idle() {
    return unwritten.get() == 0 && threads.waitsForInputOnly() && !hasOutput();
  }

  /** Kills it and all that it has started, and waits until it is gone. */
  void kill() {
    Processes.killTree(process.toHandle());
    started.forEach(Processes::killTree);
    writer.interrupt();
    threads.close();
    try {
      if (!process.waitFor(DEATH.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new EnvironmentException(
            "process %d still runs %d s after SIGKILL".formatted(pid(), DEATH.toSeconds()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Closes the pipes.
    process.destroyForcibly();
  }
}
