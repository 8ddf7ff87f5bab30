package dev.faultline.targets.grants;

import dev.faultline.node.Message;
import java.util.Map;
import java.util.TreeMap;

/** Recognizes requests that came before or were overtaken, by the newest id of each sender. */
final class Repeats {
  private final Map<String, Long> newest = new TreeMap<>();

  /** Notes a request, and says whether it is to be ignored. */
  boolean isStale(String from, Message request) {
    if (request.field("msg_id") instanceof Long id) {
      if (id <= newest.getOrDefault(from, 0L)) {
        return true;
      }
      newest.put(from, id);
    }
    return false;
  }
}
