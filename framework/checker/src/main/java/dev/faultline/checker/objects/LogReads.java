package dev.faultline.checker.objects;

import dev.faultline.checker.Property;
import dev.faultline.checker.Verdict;
import dev.faultline.checker.Witness;
import dev.faultline.checker.model.Whole;
import dev.faultline.history.Operation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rules about the reads of a log. {@link #PHANTOM}: a read shows only values that may have been
 * appended by then ({@code never-appended}, {@code refused}, {@code too-early}). {@link
 * #DUPLICATE}: no value is at two offsets ({@code two-offsets}); not claimed where clients repeat
 * appends. {@link #HOLE}: the offsets in a read are consecutive ({@code hole}, {@code backwards}),
 * and begin with the first existing offset at or after the requested one ({@code starts-late}); for
 * logs that are not truncated.
 */
final class LogReads {
  static final Property PHANTOM =
      new Property("log.no-phantom", "a log has only values that were appended");
  static final Property DUPLICATE = new Property("log.no-duplicate", "no value is in a log twice");
  static final Property HOLE =
      new Property("log.no-hole", "a read of a log returns consecutive offsets");

  private LogReads() {}

  static EachKey phantom() {
    return new EachKey(PHANTOM, LogMutations.PHANTOM, LogReads::unexplained);
  }

  static EachKey duplicate() {
    return new EachKey(DUPLICATE, LogMutations.TWICE, LogReads::twice);
  }

  static EachKey hole() {
    return new EachKey(HOLE, LogMutations.HOLE, LogReads::holes);
  }

  private static Verdict unexplained(List<Operation> ops) {
    Map<@Nullable Object, Operation> appended = new HashMap<>();
    Map<@Nullable Object, Operation> refused = new HashMap<>();
    for (Operation op : ops) {
      if (op.f().equals("append")) {
        (OperationValues.failed(op) ? refused : appended)
            .putIfAbsent(OperationValues.plain(op.input()), op);
      }
    }
    long examined = 0;
    for (Operation op : ops) {
      List<LogEntry> entries = LogEntry.of(op);
      for (LogEntry e : entries == null ? List.<LogEntry>of() : entries) {
        examined++;
        String what = OperationValues.json(e.value());
        Operation append = appended.get(e.value());
        Operation no = refused.get(e.value());
        if (append == null && no == null) {
          return invalid("never-appended", "A read shows " + what + ", never appended.", op);
        } else if (append == null && no != null) {
          return invalid(
              "refused", "A read shows " + what + ", whose append certainly failed.", no, op);
        } else if (append != null && append.invoked() > op.returned()) {
          return invalid("too-early", "A read shows " + what + " too early.", op, append);
        }
      }
    }
    return new Verdict.Valid(examined);
  }

  private static Verdict twice(List<Operation> ops) {
    Map<@Nullable Object, Number> offsets = new HashMap<>();
    Map<@Nullable Object, Operation> shown = new HashMap<>();
    long examined = 0;
    for (Operation op : ops) {
      List<LogEntry> entries = LogEntry.of(op);
      for (LogEntry e : entries == null ? List.<LogEntry>of() : entries) {
        examined++;
        Number before = offsets.putIfAbsent(e.value(), e.offset());
        Operation first = shown.putIfAbsent(e.value(), op);
        if (before != null && !before.equals(e.offset()) && first != null) {
          return invalid(
              "two-offsets",
              "%s is at offset %d and at offset %d."
                  .formatted(OperationValues.json(e.value()), before, e.offset()),
              Stream.concat(appendOf(e, ops), Stream.of(first, op).distinct())
                  .toArray(Operation[]::new));
        }
      }
    }
    return new Verdict.Valid(examined);
  }

  private static Stream<Operation> appendOf(LogEntry entry, List<Operation> ops) {
    return ops.stream()
        .filter(op -> op.f().equals("append") && !OperationValues.failed(op))
        .filter(op -> Objects.equals(OperationValues.plain(op.input()), entry.value()))
        .limit(1);
  }

  private static Verdict holes(List<Operation> ops) {
    // Most offsets are read many times, so they are sorted only once they are distinct.
    Set<Number> seen = new LinkedHashSet<>();
    for (Operation op : ops) {
      Number offset =
          op.f().equals("append") && op.ok() ? OperationValues.whole(op.output()) : null;
      if (offset != null) {
        seen.add(offset);
      }
      List<LogEntry> entries = LogEntry.of(op);
      for (LogEntry e : entries == null ? List.<LogEntry>of() : entries) {
        seen.add(e.offset());
      }
    }
    TreeSet<Number> known = new TreeSet<>(Whole::compare);
    known.addAll(seen);
    long examined = 0;
    for (Operation op : ops) {
      List<LogEntry> entries = LogEntry.of(op);
      if (entries == null || entries.isEmpty()) {
        continue;
      }
      examined++;
      Number first = entries.get(0).offset();
      Number there = known.ceiling(LogEntry.from(op));
      if (there != null && Whole.compare(there, first) < 0) {
        return invalid(
            "starts-late",
            "A read from offset %d begins at %d, and there is offset %d."
                .formatted(LogEntry.from(op), first, there),
            op);
      }
      for (int i = 1; i < entries.size(); i++) {
        Number before = entries.get(i - 1).offset();
        Number next = entries.get(i).offset();
        if (!next.equals(Whole.add(before, 1L))) {
          return invalid(
              Whole.compare(next, before) > 0 ? "hole" : "backwards",
              "A read shows offset %d right after offset %d.".formatted(next, before),
              op);
        }
      }
    }
    return new Verdict.Valid(examined);
  }

  private static Verdict invalid(String clause, String sentence, Operation... ops) {
    return new Verdict.Invalid(
        clause,
        new Witness(
            sentence, List.of(ops).stream().map(op -> OperationValues.step(op, null)).toList()));
  }
}
