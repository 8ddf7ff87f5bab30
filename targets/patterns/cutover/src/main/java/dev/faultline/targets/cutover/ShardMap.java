package dev.faultline.targets.cutover;

import dev.faultline.json.JsonView;
import dev.faultline.node.Env;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who owns which keys. An owner has one too, which is current only for the keys that it owns.
 *
 * @param shards in the order of their keys
 */
record ShardMap(long version, List<Shard> shards) {
  static final long LAST_KEY = 999;

  /** What all nodes assume at first: the first owner has the lower half, the second the upper. */
  static ShardMap initial(Env env) {
    List<String> owners = env.config().withRole("owner");
    return new ShardMap(
        1,
        List.of(
            new Shard(0, LAST_KEY / 2, owners.get(0), 1),
            new Shard(LAST_KEY / 2 + 1, LAST_KEY, owners.get(1), 1)));
  }

  static ShardMap fromJson(@Nullable Object json) {
    JsonView map = JsonView.of("map", json);
    return new ShardMap(
        map.get("version").integer(), Shard.listFromJson(map.get("shards").value()));
  }

  Map<String, Object> toJson() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("version", version);
    json.put("shards", Shard.toJson(shards));
    return json;
  }

  /** The shard of a key from 0 to {@link #LAST_KEY}. */
  Shard find(long key) {
    return shards.stream().filter(shard -> shard.overlaps(key, key)).findFirst().orElseThrow();
  }

  /** The parts of the shards between two keys. */
  List<Shard> within(long from, long to) {
    return shards.stream()
        .filter(shard -> shard.overlaps(from, to))
        .map(shard -> shard.within(from, to))
        .toList();
  }

  /**
   * The map in which a range has this owner, wherever its epoch is the higher one. So it does not
   * matter how often and in which order assignments arrive.
   */
  ShardMap assign(Shard given, Defect defect) {
    List<Shard> next = new ArrayList<>();
    for (Shard shard : shards) {
      if (!shard.overlaps(given.first(), given.last()) || shard.epoch() >= given.epoch()) {
        add(next, shard);
        continue;
      }
      if (shard.first() < given.first()) {
        long last = defect == Defect.BOUNDARY_OVERLAP ? given.first() : given.first() - 1;
        add(next, shard.within(shard.first(), last));
      }
      add(next, given.within(shard.first(), shard.last()));
      if (shard.last() > given.last()) {
        add(next, shard.within(given.last() + 1, shard.last()));
      }
    }
    return new ShardMap(Math.max(version, given.epoch()), List.copyOf(next));
  }

  /** Neighbours of one owner and epoch become one shard, which can be split again. */
  private static void add(List<Shard> shards, Shard shard) {
    Shard before = shards.isEmpty() ? null : shards.getLast();
    if (before != null
        && before.equals(
            new Shard(before.first(), shard.first() - 1, shard.owner(), shard.epoch()))) {
      shards.set(
          shards.size() - 1, new Shard(before.first(), shard.last(), shard.owner(), shard.epoch()));
    } else {
      shards.add(shard);
    }
  }
}
