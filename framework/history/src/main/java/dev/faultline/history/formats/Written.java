package dev.faultline.history.formats;

import dev.faultline.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Operations as a file has them, before anything was decided; to understand them otherwise. */
public final class Written {
  private final List<Operation> operations;
  private final List<Operation> broken;
  private final List<Integer> sessions;
  private final @Nullable Transactions transactions;

  Written(
      List<Operation> operations,
      List<Operation> broken,
      List<Integer> sessions,
      @Nullable Transactions transactions) {
    this.operations = operations;
    this.broken = broken;
    this.sessions = sessions;
    this.transactions = transactions;
  }

  /** Two operations whose answers have versions that contradict each other; none if all fit. */
  public List<Operation> brokenVersions() {
    return broken;
  }

  List<Operation> operations() {
    return operations;
  }

  /** The session of each operation, in a file of completions without invocations; else empty. */
  List<Integer> sessions() {
    return sessions;
  }

  /** See {@link Imported#asTransactions}. */
  Imported asTransactions(Imported read) {
    return transactions == null ? read : transactions.of(read, sessions);
  }

  @Override
  public String toString() {
    return "%,d operations".formatted(operations.size());
  }
}
