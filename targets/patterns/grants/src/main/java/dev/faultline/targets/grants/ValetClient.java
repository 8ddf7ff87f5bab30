package dev.faultline.targets.grants;

import dev.faultline.harness.Client;
import dev.faultline.node.Message;
import java.util.Set;

/** Operations on valet keys as messages. A refused use is an answer, not a failure. */
final class ValetClient implements Client.Codec {
  @Override
  public Set<String> definite(String f) {
    return switch (f) {
      case "use" -> Set.of("no token");
      case "retire" -> Set.of("still in use");
      default -> Set.of();
    };
  }

  @Override
  public Message request(Invocation op) {
    return Message.of(op.f(), "value", op.value());
  }

  @Override
  public Result reply(Invocation op, Message reply) {
    return reply.type().equals("ok")
        ? new Result.Ok(reply.field("value"))
        : GrantsClient.notOk(reply);
  }
}
