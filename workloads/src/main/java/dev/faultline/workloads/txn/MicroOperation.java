package dev.faultline.workloads.txn;

import dev.faultline.json.Json;
import dev.faultline.json.JsonView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a transaction; in a history it is {@code [f, key, value]}.
 *
 * @param f {@link #READ}, {@link #WRITE} or {@link #APPEND}
 * @param value what is written; of a read, null until it has returned
 */
public record MicroOperation(String f, String key, @Nullable Object value) {
  public static final String READ = "r";
  public static final String WRITE = "w";
  public static final String APPEND = "append";

  static MicroOperation read(String key) {
    return new MicroOperation(READ, key, null);
  }

  public boolean isRead() {
    return f.equals(READ);
  }

  /** This read with its result. */
  public MicroOperation returning(@Nullable Object result) {
    return new MicroOperation(f, key, result);
  }

  /** The steps in the value of an operation {@code txn}. */
  public static List<MicroOperation> fromJson(@Nullable Object transaction) {
    List<MicroOperation> steps = new ArrayList<>();
    for (JsonView step : JsonView.of("txn", transaction).list()) {
      List<JsonView> parts = step.list();
      if (parts.size() != 3) {
        throw new IllegalArgumentException(
            "txn: want [f, key, value], found " + Json.write(step.value()));
      }
      steps.add(
          new MicroOperation(parts.get(0).string(), parts.get(1).string(), parts.get(2).value()));
    }
    return List.copyOf(steps);
  }

  /** The value of an operation {@code txn} with these steps. */
  public static List<?> toJson(List<MicroOperation> steps) {
    return steps.stream()
        .map(step -> Arrays.<@Nullable Object>asList(step.f, step.key, step.value))
        .toList();
  }
}
