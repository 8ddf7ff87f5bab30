package dev.faultline.service.file;

import dev.faultline.json.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A connected client that carries out functions by name; for one thread. */
interface Calls extends AutoCloseable {
  /**
   * Carries out a function. An exception leaves open whether it took effect.
   *
   * @param arguments by the words that stand for them, such as {@code key}
   * @return what the service answered: null for nothing, else a number, a text or a list
   */
  @Nullable Object call(String function, Map<String, Object> arguments) throws Exception;

  @Override
  void close();

  /** An argument as a part of a request; a list is JSON. */
  static String text(@Nullable Object argument) {
    return argument instanceof List<?> ? Json.write(argument) : String.valueOf(argument);
  }
}
