package dev.faultline.targets.channel;

import dev.faultline.json.JsonView;
import dev.faultline.node.Env;
import dev.faultline.node.Journal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists to which batches append. Each item is refused or takes effect by itself, and has a result
 * of its own: its place in the list, or null. A batch that comes again, since an end has restarted,
 * is known by its sender and number and gets the same results. Nothing is answered before whatever
 * it shows is on disk, and answers have the order of their requests.
 */
final class Lists {
  private static final int TRIES = 5;
  private static final String CALL = "call";

  private final Env env;
  private final Defect defect;
  private final Duration gap;
  private final Journal journal;
  private final Map<String, List<Long>> lists = new TreeMap<>();

  /** By sender and number. */
  private final Map<String, List<@Nullable Object>> results = new TreeMap<>();

  /** Answers that wait for the disk, the oldest first. */
  private final Deque<Runnable> waiting = new ArrayDeque<>();

  private long answered;

  Lists(Env env, Settings settings) {
    this.env = env;
    this.defect = settings.defect();
    this.gap = settings.patience().dividedBy(TRIES);
    this.journal = new Journal(env.disk(), "batches");
    for (JsonView found : journal.found()) {
      if (found.find(CALL) == null) {
        apply(found);
      }
    }
  }

  /** Answers any other request with what was asked, when that is on record. */
  void record(@Nullable Object call, Consumer<@Nullable Object> answer) {
    journal.append(Map.of(CALL, String.valueOf(call)));
    whenDurable(() -> answer.accept(call));
  }

  /** The list of a key. */
  void read(@Nullable Object key, Consumer<@Nullable Object> answer) {
    List<Long> list = List.copyOf(lists.getOrDefault(String.valueOf(key), List.of()));
    whenDurable(() -> answer.accept(list));
  }

  /** The results of a batch, which is carried out if it has not been. */
  void append(@Nullable Object batch, Consumer<@Nullable Object> answer) {
    JsonView request = JsonView.of("batch", batch);
    String name = request.get(Batcher.BATCH).string();
    if (!results.containsKey(name)) {
      apply(request);
      journal.append(request.map());
    }
    whenDurable(() -> answer.accept(results.get(name)));
  }

  private void apply(JsonView batch) {
    List<@Nullable Object> places = new ArrayList<>();
    for (JsonView item : batch.get(Batcher.ITEMS).list()) {
      List<Long> list =
          lists.computeIfAbsent(item.list().get(0).string(), key -> new ArrayList<>());
      long number = item.list().get(1).integer();
      if (number >= 0) {
        list.add(number);
        places.add((long) list.size());
      } else {
        places.add(defect.tellsRefusals() ? null : (Object) (list.size() + 1L));
      }
    }
    results.put(batch.get(Batcher.BATCH).string(), places);
  }

  /** Calls back when all is on disk. */
  private void whenDurable(Runnable then) {
    waiting.add(then);
    sync(answered + waiting.size());
  }

  /** Syncs can end in any order, and each covers those before it. One that fails is made again. */
  private void sync(long answers) {
    journal.durable(
        () -> {
          while (answered < answers) {
            answered++;
            waiting.remove().run();
          }
        },
        () -> env.timers().after(gap, () -> sync(answers)));
  }
}
