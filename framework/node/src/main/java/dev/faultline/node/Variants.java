package dev.faultline.node;

import java.util.Locale;

/**
 * The variants of a target as constants of an enum: {@code NO_FENCING} is the variant that is
 * called no-fencing on the command line.
 */
public final class Variants {
  private Variants() {}

  /** The name on the command line. */
  public static String name(Enum<?> variant) {
    return variant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The constant of a name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static <E extends Enum<E>> E of(Class<E> type, String name) {
    return Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** The constant that a node's option {@code variant} names. */
  public static <E extends Enum<E>> E of(Class<E> type, Env env) {
    return of(type, env.config().option("variant"));
  }
}
