package dev.faultline.node;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes a request that the network has delivered twice. For senders that have one request open
 * at a time, as clients do: a request that a later one has overtaken was given up, and counts as a
 * duplicate too. It remembers nothing across a restart.
 */
public final class DuplicateFilter {
  private final Map<String, Long> latest = new LinkedHashMap<>();

  /** Whether the {@code msg_id} is higher than all that this sender has used before. */
  public boolean isNew(String from, Message request) {
    long id = request.integer("msg_id");
    if (id <= latest.getOrDefault(from, Long.MIN_VALUE)) {
      return false;
    }
    latest.put(from, id);
    return true;
  }
}
