package dev.faultline.maelstrom.process;

import dev.faultline.json.Json;
import dev.faultline.json.JsonView;
import dev.faultline.node.Message;
import dev.faultline.workloads.WorkloadSupport;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message as a line of the protocol: {@code {"src": …, "dest": …, "body": …}}.
 *
 * @param body any JSON value between nodes; an object for clients and services
 */
public record Envelope(String src, String dest, @Nullable Object body) {
  /** The field of a message that has the sender it names, where that is not who sent it. */
  private static final String FORWARDED = "$src";

  /** The field that has a body without a type, which a {@link Message} needs. */
  private static final String RAW = "$body";

  /**
   * Reads a line.
   *
   * @throws JsonException saying what is wrong with it
   */
  public static Envelope parse(String line) {
    JsonView envelope = JsonView.of("line", Json.read(line));
    return new Envelope(
        envelope.get("src").string(), envelope.get("dest").string(), envelope.get("body").value());
  }

  /** The line, with the number that the network gives each message. */
  public String line(long id) {
    return Json.write(WorkloadSupport.fields("id", id, "src", src, "dest", dest, "body", body));
  }

  /** As the simulator carries it from this node, which may pass on another's request. */
  public Message message(String sender) {
    Message message;
    if (body instanceof Map<?, ?> fields && fields.get("type") instanceof String) {
      message = new Message(JsonView.of("body", body).map());
    } else {
      Object request = body instanceof Map<?, ?> fields ? fields.get("in_reply_to") : null;
      message = Message.of("", RAW, body, "in_reply_to", request);
    }
    return src.equals(sender) ? message : message.with(FORWARDED, src);
  }

  /** What {@link #message} was made of. */
  static Envelope of(String from, String to, Message message) {
    Map<String, @Nullable Object> body = message.body();
    String src = body.remove(FORWARDED) instanceof String named ? named : from;
    return new Envelope(src, to, body.containsKey(RAW) ? body.get(RAW) : body);
  }
}
