package dev.faultline.targets.channel;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * A connection between two nodes that carries bytes both ways, in order and each once, as TCP does,
 * over messages that may be lost, repeated, late or overtaken. Like TCP it does not notice all
 * damage: it believes what its messages say of themselves, which the node kit checks, and hands on
 * whatever bytes they carry.
 *
 * <p>Pieces are numbered, and sent again until the other end confirms them. An end that hears
 * nothing for too long gives the connection up, and so may whoever uses it; then both go on with
 * the next one, by its number, and what was on its way is lost. When an end has restarted, the
 * other one knows by its incarnation.
 */
final class Wire {
  static final String TYPE = "wire";

  /** A piece is sent again after this part of the patience, then after twice as long, and so on. */
  private static final int FIRST_TRY = 20;

  private static final int LAST_TRY = 2;

  private final Env env;
  private final String peer;
  private final Duration patience;
  private final Consumer<byte[]> receiver;
  private final Begun begun;

  /** How often the other end had been started, as far as is known; 0 before it was heard. */
  private long peerLife;

  /** Whether the other end has addressed this incarnation. */
  private boolean known;

  private long connection = 1;

  /** Pieces that the other end has not confirmed, the oldest first. */
  private final Deque<Piece> unconfirmed = new ArrayDeque<>();

  private long sent;
  private long received;

  /** When the other end was heard last, or began to be waited for. */
  private long heard;

  /** Until everything that is not confirmed is sent again. */
  private Duration pause;

  private boolean waiting;
  private boolean confirmed;

  private record Piece(long number, String bytes) {
    static final Piece NONE = new Piece(0, "");
  }

  /** Told when the next connection has begun. */
  interface Begun {
    /**
     * Nobody knows how much of what was written on the connection before has come.
     *
     * @param restarted whether the other end has lost all that it knew
     */
    void connected(boolean restarted);
  }

  /**
   * An end of a connection.
   *
   * @param receiver takes the bytes that come
   */
  Wire(Env env, String peer, Duration patience, Consumer<byte[]> receiver, Begun begun) {
    this.env = env;
    this.peer = peer;
    this.patience = patience;
    this.receiver = receiver;
    this.begun = begun;
    this.pause = patience.dividedBy(FIRST_TRY);
    announce();
  }

  /**
   * A restarted end sends an empty piece until it is known. The other end may have nothing to send,
   * and would wait for ever for answers that the restart has lost.
   */
  private void announce() {
    if (!known && env.incarnation() > 1) {
      write(new byte[0]);
    }
  }

  long peerLife() {
    return peerLife;
  }

  void write(byte[] bytes) {
    if (unconfirmed.isEmpty()) {
      heard = env.clock().monotonic();
    }
    Piece piece = new Piece(++sent, new String(bytes, StandardCharsets.ISO_8859_1));
    unconfirmed.add(piece);
    say(piece);
    await();
  }

  /** Goes on with the next connection. */
  void giveUp() {
    connect(connection + 1, false);
    say(Piece.NONE);
  }

  private void connect(long number, boolean restarted) {
    connection = number;
    unconfirmed.clear();
    sent = 0;
    received = 0;
    pause = patience.dividedBy(FIRST_TRY);
    env.event("connected", "connection", connection);
    announce();
    begun.connected(restarted);
  }

  /** A message of the other end. */
  void accept(Message message) {
    long life = message.integer("from");
    if (life < peerLife) {
      return;
    }
    known |= message.integer("to") == env.incarnation();
    if (life > peerLife) {
      boolean restarted = peerLife > 0;
      peerLife = life;
      connect(1, restarted);
    }
    heard = env.clock().monotonic();
    if (message.integer("to") != env.incarnation() || message.integer("connection") < connection) {
      // It does not know yet that this node has restarted, or has given the connection up.
      say(Piece.NONE);
      return;
    }
    if (message.integer("connection") > connection) {
      connect(message.integer("connection"), false);
    }
    long next = message.integer("next");
    while (!unconfirmed.isEmpty() && unconfirmed.element().number < next) {
      unconfirmed.remove();
      confirmed = true;
    }
    long number = message.integer("number");
    if (number == 0) {
      return;
    }
    if (number == received + 1) {
      received++;
      receiver.accept(message.text(Message.UNCHECKED).getBytes(StandardCharsets.ISO_8859_1));
    }
    // Also when it came again, since the confirmation may have been lost.
    say(Piece.NONE);
  }

  private void say(Piece piece) {
    env.network()
        .send(
            peer,
            Message.of(
                TYPE,
                "from",
                (long) env.incarnation(),
                "to",
                peerLife,
                "connection",
                connection,
                "next",
                received + 1,
                "number",
                piece.number,
                Message.UNCHECKED,
                piece.bytes));
  }

  /** Looks after a while whether anything was confirmed. */
  private void await() {
    if (!waiting) {
      waiting = true;
      env.timers().after(pause, this::look);
    }
  }

  private void look() {
    waiting = false;
    if (unconfirmed.isEmpty()) {
      return;
    }
    if (confirmed) {
      confirmed = false;
      pause = patience.dividedBy(FIRST_TRY);
    } else if (env.clock().monotonic() - heard > patience.toNanos()) {
      giveUp();
    } else {
      unconfirmed.forEach(this::say);
      Duration longest = patience.dividedBy(LAST_TRY);
      pause = pause.multipliedBy(2).compareTo(longest) < 0 ? pause.multipliedBy(2) : longest;
    }
    await();
  }
}
