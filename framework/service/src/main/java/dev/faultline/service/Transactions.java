package dev.faultline.service;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client of a store with transactions, whose keys are either lists of numbers or registers. An
 * exception makes the outcome of a transaction unknown; throw {@link NotAppliedException} if the
 * store has aborted it.
 */
public interface Transactions {
  /**
   * Carries the steps out in their order, in one transaction, and commits it.
   *
   * @return a result for each {@link Read}, in their order: the number in a register, the numbers
   *     of a list as a {@code List}, or null if nothing was written to the key
   */
  List<? extends @Nullable Object> execute(List<Step> steps) throws Exception;

  /** One step of a transaction. */
  sealed interface Step {
    String key();
  }

  /** Reads a register, or a whole list. */
  record Read(String key) implements Step {}

  /** Sets a register, or appends to a list. */
  record Write(String key, long value) implements Step {}
}
