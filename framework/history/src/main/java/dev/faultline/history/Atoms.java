package dev.faultline.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A code for each plain value. Nearly every whole number is its own code, and needs no memory. */
final class Atoms {
  private static final long FIRST_NUMBER = Long.MIN_VALUE + Integer.MAX_VALUE;

  private final Map<@Nullable Object, Integer> places = new HashMap<>();
  private final List<@Nullable Object> objects = new ArrayList<>();

  long code(@Nullable Object value) {
    if (value instanceof Long number && number >= FIRST_NUMBER) {
      return number;
    }
    Integer place = places.putIfAbsent(value, objects.size());
    if (place == null) {
      place = objects.size();
      objects.add(value);
    }
    return Long.MIN_VALUE + place;
  }

  @Nullable Object object(long code) {
    return code >= FIRST_NUMBER ? (Object) code : objects.get((int) (code - Long.MIN_VALUE));
  }
}
