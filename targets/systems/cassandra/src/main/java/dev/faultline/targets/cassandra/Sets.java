package dev.faultline.targets.cassandra;

import dev.faultline.harness.Client.Context;
import dev.faultline.harness.Client.Invocation;
import dev.faultline.harness.Client.Result;

/** Sets as partitions, with a row for each element, so that no write replaces another. */
final class Sets extends Coordinator {
  private static final String ADD = "INSERT INTO sets (name, element) VALUES (?, ?)";

  Sets(Context context) {
    super(context);
  }

  @Override
  public Result invoke(Invocation op) throws Exception {
    String key = String.valueOf(op.key());
    return switch (op.f()) {
      case "add" -> {
        // Applied or not, the element is there afterwards.
        update(serial, serial ? ADD + " IF NOT EXISTS" : ADD, key, op.value());
        yield new Result.Ok(null);
      }
      case "read" -> new Result.Ok(select(serial, "SELECT element FROM sets WHERE name = ?", key));
      default -> throw new IllegalArgumentException("no function '" + op.f() + "'");
    };
  }
}
