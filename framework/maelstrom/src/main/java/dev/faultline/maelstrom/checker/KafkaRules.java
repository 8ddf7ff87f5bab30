package dev.faultline.maelstrom.checker;

import static dev.faultline.checker.objects.OperationValues.step;

import dev.faultline.checker.Checker;
import dev.faultline.checker.Property;
import dev.faultline.checker.Verdict;
import dev.faultline.checker.objects.OperationValues;
import dev.faultline.checker.objects.Rule;
import dev.faultline.history.History;
import dev.faultline.history.Operation;
import dev.faultline.json.Json;
import dev.faultline.maelstrom.checker.KafkaLogs.Sighting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the workload {@code kafka}. Offsets may have gaps, and a poll may be stale or return
 * only a part of a log. No message is sent twice.
 */
public final class KafkaRules {
  private static final Property OFFSETS =
      new Property(
          "kafka.offsets", "an offset has one message that was sent, and a message one offset");
  private static final Property POLLS =
      new Property(
          "kafka.polls",
          "a poll returns the messages from its offset on, in order and without a gap");
  private static final Property LOST =
      new Property("kafka.no-lost-send", "every acknowledged message is polled in the end");
  private static final Property COMMITS =
      new Property(
          "kafka.commits", "no offset counts as committed beyond those that clients committed");

  public static final List<Property> PROPERTIES = List.of(OFFSETS, POLLS, LOST, COMMITS);

  private KafkaRules() {}

  static List<Checker> checkers() {
    return List.of(
        new Rule(
            OFFSETS,
            (history, budget) -> offsets(history),
            Mutations.answering(
                "wrong offsets",
                op -> op.f().equals(KafkaLogs.SEND),
                op -> OperationValues.output(op).integer() + 1)),
        new Rule(
            POLLS,
            (history, budget) -> polls(history),
            Mutations.answering(
                "polls that skip a message", KafkaRules::hasSeveral, KafkaRules::withoutFirst)),
        new Rule(LOST, (history, budget) -> lost(history)),
        new Rule(COMMITS, (history, budget) -> commits(history)));
  }

  private static boolean hasSeveral(Operation op) {
    return op.f().equals(KafkaLogs.POLL)
        && KafkaLogs.records(op.output()).values().stream().anyMatch(log -> log.size() > 1);
  }

  private static Object withoutFirst(Operation poll) {
    Map<String, Object> logs = new TreeMap<>();
    KafkaLogs.records(poll.output())
        .forEach((key, log) ->
            logs.put(key, log.stream().skip(1).map(KafkaLogs.Record::toJson).toList()));
    return logs;
  }

  private static String name(@Nullable Object key, @Nullable Object message) {
    return key + " " + Json.write(message);
  }

  private static Verdict offsets(History history) {
    Map<String, Operation> sends = new LinkedHashMap<>();
    history
        .operations(op -> op.f().equals(KafkaLogs.SEND))
        .forEach(op -> sends.put(name(op.key(), op.input()), op));
    List<Sighting> sightings = KafkaLogs.sightings(history);
    Map<String, Sighting> byOffset = new LinkedHashMap<>();
    Map<String, Sighting> byMessage = new LinkedHashMap<>();
    Map<String, Sighting> lastSent = new LinkedHashMap<>();
    for (Sighting seen : sightings) {
      String message = name(seen.key(), seen.record().message());
      Operation send = sends.get(message);
      if (send == null || seen.op().precedes(send)) {
        return Rule.broken(
            "never-sent",
            "A poll showed %s, which nobody had sent.".formatted(seen.text()),
            step(seen.op(), "shows it"));
      }
      if (OperationValues.failed(send)) {
        return Rule.broken(
            "refused",
            "A poll showed %s, whose send had failed.".formatted(seen.text()),
            step(send, null),
            step(seen.op(), "shows it"));
      }
      Sighting there = byOffset.putIfAbsent(name(seen.key(), seen.record().offset()), seen);
      if (there != null && !there.record().equals(seen.record())) {
        return conflict("two-messages", "An offset has two messages", there, seen);
      }
      Sighting elsewhere = byMessage.putIfAbsent(message, seen);
      if (elsewhere != null && !elsewhere.record().equals(seen.record())) {
        return conflict("two-offsets", "A message has two offsets", elsewhere, seen);
      }
      Sighting before =
          seen.op().equals(send) ? lastSent.put(name(seen.key(), send.process()), seen) : null;
      if (before != null
          && before.op().precedes(send)
          && before.record().offset() > seen.record().offset()) {
        return conflict("out-of-order", "A client's later send got a lower offset", before, seen);
      }
    }
    return new Verdict.Valid(sightings.size());
  }

  private static Verdict conflict(String clause, String what, Sighting first, Sighting second) {
    return Rule.broken(
        clause,
        "%s: %s, and %s.".formatted(what, first.text(), second.text()),
        step(first.op(), first.text()),
        step(second.op(), second.text()));
  }

  private static Verdict polls(History history) {
    Map<String, NavigableMap<Long, Sighting>> logs = KafkaLogs.logs(KafkaLogs.sightings(history));
    long examined = 0;
    for (Operation poll : history.operations(op -> op.ok() && op.f().equals(KafkaLogs.POLL))) {
      Map<String, Long> asked = KafkaLogs.offsets(poll.input());
      for (Map.Entry<String, List<KafkaLogs.Record>> log :
          KafkaLogs.records(poll.output()).entrySet()) {
        String key = log.getKey();
        for (KafkaLogs.Record record : log.getValue()) {
          long wanted = asked.getOrDefault(key, record.offset());
          if (record.offset() < wanted) {
            return Rule.broken(
                "backwards",
                "A poll of key %s showed offset %d where %d or more had to come."
                    .formatted(key, record.offset(), wanted),
                step(poll, "goes back"));
          }
          Map.Entry<Long, Sighting> next =
              logs.getOrDefault(key, new TreeMap<>()).ceilingEntry(wanted);
          if (next != null && next.getKey() < record.offset()) {
            return Rule.broken(
                "skipped",
                "A poll showed offset %d and skipped %s."
                    .formatted(record.offset(), next.getValue().text()),
                step(next.getValue().op(), "shows that it exists"),
                step(poll, "skips it"));
          }
          asked.put(key, record.offset() + 1);
          examined++;
        }
      }
    }
    return new Verdict.Valid(examined);
  }

  /**
   * A message is lost if no poll showed it, although a final poll asked for it and ended before.
   */
  private static Verdict lost(History history) {
    long settled = OperationValues.settled(history);
    // By key, the final poll that found nothing from the highest offset on.
    Map<String, Operation> ends = new TreeMap<>();
    for (Operation poll :
        history.operations(
            op -> op.ok() && op.f().equals(KafkaLogs.POLL) && op.invoked() > settled)) {
      Map<String, List<KafkaLogs.Record>> found = KafkaLogs.records(poll.output());
      KafkaLogs.offsets(poll.input()).keySet().stream()
          .filter(key -> found.getOrDefault(key, List.of()).isEmpty())
          .forEach(key -> ends.put(key, poll));
    }
    List<Sighting> sightings = KafkaLogs.sightings(history);
    Set<String> polled = new HashSet<>();
    sightings.stream()
        .filter(s -> s.op().f().equals(KafkaLogs.POLL))
        .forEach(s -> polled.add(name(s.key(), s.record().message())));
    List<Sighting> sent =
        sightings.stream().filter(s -> s.op().f().equals(KafkaLogs.SEND)).toList();
    List<Sighting> unseen =
        sent.stream().filter(s -> !polled.contains(name(s.key(), s.record().message()))).toList();
    for (Sighting send : unseen) {
      Operation end = ends.get(send.key());
      if (end != null && send.op().precedes(end)) {
        return Rule.broken(
            "lost",
            "No poll showed %s, although its send was acknowledged; %,d of %,d messages were never polled."
                .formatted(send.text(), unseen.size(), sent.size()),
            step(send.op(), null),
            step(end, "the end of that log"));
      }
    }
    return unseen.isEmpty()
        ? new Verdict.Valid(sent.size())
        : Verdict.Unknown.unread(
            "key %s was not polled to its end after the last send"
                .formatted(unseen.getFirst().key()),
            "end the run with polls of all keys, after everything is healed");
  }

  /** A program may keep the last offset that was processed, or the next one. */
  private static Verdict commits(History history) {
    List<Operation> lists =
        new ArrayList<>(history.operations(op -> op.ok() && op.f().equals(KafkaLogs.LIST)));
    lists.sort(Comparator.comparingLong(Operation::returned));
    List<Operation> commits = history.operations(op -> op.f().equals(KafkaLogs.COMMIT));
    Map<String, NavigableMap<Long, Sighting>> logs = KafkaLogs.logs(KafkaLogs.sightings(history));
    Map<String, Long> committed = new TreeMap<>();
    int next = 0;
    for (Operation list : lists) {
      for (; next < commits.size() && commits.get(next).invoked() < list.returned(); next++) {
        KafkaLogs.offsets(commits.get(next).input())
            .forEach((key, offset) -> committed.merge(key, offset, Math::max));
      }
      for (Map.Entry<String, Long> listed : KafkaLogs.offsets(list.output()).entrySet()) {
        Map.Entry<Long, Sighting> open =
            logs.getOrDefault(listed.getKey(), new TreeMap<>())
                .higherEntry(committed.getOrDefault(listed.getKey(), -1L));
        if (open != null && open.getKey() < listed.getValue()) {
          return Rule.broken(
              "too-high",
              "Offset %d was listed as committed, so a consumer would miss %s, which no client had committed."
                  .formatted(listed.getValue(), open.getValue().text()),
              step(open.getValue().op(), null),
              step(list, "lists too much"));
        }
      }
    }
    return new Verdict.Valid(lists.size());
  }
}
