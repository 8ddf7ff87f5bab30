package dev.faultline.node;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Byzantine faults that the harness has ordered of a node. Only a protocol knows what a lie is,
 * so the node acts itself: it asks {@link #is} before it sends, and {@link #count}s what it did,
 * which is the receipt of the fault.
 *
 * <pre>{@code
 * if (misbehavior.handle(from, message)) {
 *   return;
 * }
 * if (misbehavior.is(Misbehavior.Kind.WITHHOLD)) {
 *   misbehavior.count(Misbehavior.Kind.WITHHOLD);
 * } else {
 *   env.network().send(from, vote);
 * }
 * }</pre>
 *
 * <p>The node event {@code byzantine} precedes the first act, so that checkers can leave the node
 * out. An order lapses if the harness does not repeat it for 10 s.
 */
public final class Misbehavior {
  private static final long LEASE_NANOS = 10_000_000_000L;

  /** What a node does wrong. */
  public enum Kind {
    /** It tells different nodes different things. */
    EQUIVOCATE,
    /** It sends false results and votes. */
    LIE,
    /** It keeps back messages that it should send. */
    WITHHOLD,
    /** It sends earlier messages again. */
    REPLAY
  }

  private final Env env;

  /** By the id of their fault. Ended ones stay, so that a late repetition does not revive them. */
  private final Map<String, Order> orders = new TreeMap<>();

  public Misbehavior(Env env) {
    this.env = env;
  }

  /**
   * Takes an order of the harness, and answers it.
   *
   * @return false if the message is something else
   */
  public boolean handle(String from, Message message) {
    if (!message.type().equals("byzantine")) {
      return false;
    }
    String behavior = message.text("behavior");
    Order order = orders.get(message.text("fault"));
    if (order == null) {
      order = new Order(Kind.valueOf(behavior.toUpperCase(Locale.ROOT)));
      orders.put(message.text("fault"), order);
      env.event("byzantine", "behavior", behavior);
    }
    order.renewed = env.clock().monotonic();
    order.ended |= message.text("phase").equals("end");
    env.network()
        .send(
            from,
            message.reply(
                "byzantine_ok",
                "incarnation",
                (long) env.incarnation(),
                "messages",
                order.messages,
                "ended",
                order.ended));
    return true;
  }

  /** Whether the node is to behave like this now. Several kinds may hold at once. */
  public boolean is(Kind kind) {
    for (Order order : orders.values()) {
      if (holds(order, kind)) {
        return true;
      }
    }
    return false;
  }

  /** Counts one message that was falsified, withheld or replayed. */
  public void count(Kind kind) {
    for (Order order : orders.values()) {
      if (holds(order, kind)) {
        order.messages++;
      }
    }
  }

  private boolean holds(Order order, Kind kind) {
    return order.kind == kind
        && !order.ended
        && env.clock().monotonic() - order.renewed < LEASE_NANOS;
  }

  private static final class Order {
    private final Kind kind;
    private long renewed;
    private long messages;
    private boolean ended;

    Order(Kind kind) {
      this.kind = kind;
    }
  }
}
