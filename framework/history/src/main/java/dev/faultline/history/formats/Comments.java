package dev.faultline.history.formats;

import dev.faultline.history.HistoryException;
import dev.faultline.history.Operation;
import dev.faultline.history.PackedTransaction;
import dev.faultline.history.TransactionTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Jepsen's workload {@code comments}: a write inserts an id, a read returns all ids. */
final class Comments {
  static final String NOTE =
      "Each id is a register that its write sets to 1, and a read reads all of them; ids that"
          + " nobody writes in this history are left out.";

  /** The most reads of registers, which are the reads times the ids. */
  private static final long MOST = 2_000_000;

  /** By independent key. */
  private final Map<@Nullable Object, Set<@Nullable Object>> written = new HashMap<>();

  private final PackedTransaction.Packer packer = new PackedTransaction.Packer();

  private Comments() {}

  /** The same operations as transactions of registers. */
  static List<Operation> asTransactions(List<Operation> operations) {
    Comments comments = new Comments();
    for (Operation op : operations) {
      if (op.f().equals("write")) {
        comments.ids(op).add(op.input());
      }
    }
    long reads = 0;
    for (Operation op : operations) {
      reads += op.ok() && op.f().equals("read") ? comments.ids(op).size() : 0;
    }
    if (reads > MOST) {
      throw new HistoryException(
          "the reads times the written ids are %,d, want at most %,d; check a part with --until"
              .formatted(reads, MOST));
    }
    return Edits.edited(operations, i -> true, comments::transaction);
  }

  private Set<@Nullable Object> ids(Operation op) {
    return written.computeIfAbsent(op.key(), unused -> new LinkedHashSet<>());
  }

  private Operation transaction(Operation op) {
    if (op.f().equals("write")) {
      Object write = List.of(Arrays.asList("w", op.input(), 1L));
      return Edits.with(op, op.key(), write, op.ok() ? write : null);
    }
    if (!op.f().equals("read")) {
      return op;
    }
    if (!op.ok() || op.output() == null) {
      return Edits.with(op, op.key(), List.of(), null);
    }
    return op.output() instanceof List<?> found
        ? Edits.with(op, op.key(), reads(op, List.of()), reads(op, found))
        : op;
  }

  private PackedTransaction reads(Operation op, List<?> found) {
    Set<?> seen = new HashSet<>(found);
    packer.begin();
    for (Object id : ids(op)) {
      int value = seen.contains(id) ? packer.code(1) : TransactionTable.NONE;
      packer.add(TransactionTable.READ, packer.key(packer.codeOf(id)), value);
    }
    return packer.end();
  }
}
