package dev.faultline.targets.stream;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The points at which broken variants differ from the correct one, each at exactly one. */
enum Defect {
  NONE("correct", "records are acknowledged when all replicas in sync have them on disk"),

  ACK_LEADER_ONLY("ack-leader-only", "a record is acknowledged when the leader alone has it") {
    @Override
    long acknowledged(long highWater, long ofLeader) {
      return ofLeader;
    }
  },

  READ_PAST_HIGH_WATER("read-past-high-water", "readers are shown what is not yet committed") {
    @Override
    boolean readsCommitted() {
      return false;
    }
  },

  TRUNCATE_TO_OWN_MARK(
      "truncate-to-own-mark",
      "a restarted node cuts its log back to the high-water mark that it had saved") {
    @Override
    long keptByRestart(long end, long mark) {
      return mark;
    }
  },

  NO_CHECKSUM("no-checksum", "a batch of which a crash left only a part is taken for whole") {
    @Override
    boolean isWhole(long written, long found) {
      return true;
    }
  },

  GC_PAST_LAGGARD(
      "gc-past-laggard",
      "deletions of keys are removed before all replicas have them",
      "compacted-log") {
    @Override
    long compacted(long lowWater, long highWater) {
      return highWater;
    }
  },

  COMPACTION_IGNORES_TOMBSTONE(
      "compaction-ignores-tombstone",
      "compaction removes the deletion of a key, and not the value before it",
      "compacted-log") {
    @Override
    boolean isLeftOut(List<?> record) {
      return record.get(1) == null;
    }
  },

  COMPACTION_RENUMBERS(
      "compaction-renumbers",
      "records have other offsets when some before them are removed",
      "compacted-log") {
    @Override
    long shownAt(long offset, long place) {
      return place;
    }
  },

  OFFSET_COMMIT_SEPARATE(
      "offset-commit-separate",
      "results are committed first, and the position in the input after them",
      "processing") {
    @Override
    boolean commitsTogether() {
      return false;
    }
  },

  NO_PRODUCER_EPOCH(
      "no-producer-epoch", "results of a member that was replaced are still taken", "processing") {
    @Override
    boolean isCurrent(long generation, long newest) {
      return true;
    }
  };

  private final String variant;
  private final String summary;
  private final @Nullable String workload;

  Defect(String variant, String summary) {
    this(variant, summary, null);
  }

  Defect(String variant, String summary, @Nullable String workload) {
    this.variant = variant;
    this.summary = summary;
    this.workload = workload;
  }

  static Defect of(String variant) {
    return Arrays.stream(values())
        .filter(d -> d.variant.equals(variant))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("stream has no variant '" + variant + "'"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }

  /** The workload that shows it; null for the default. */
  @Nullable String workload() {
    return workload;
  }

  /** Leader: up to which offset appends are acknowledged. */
  long acknowledged(long highWater, long ofLeader) {
    return highWater;
  }

  /** Whether clients read what is committed, rather than whatever a node has. */
  boolean readsCommitted() {
    return true;
  }

  /** Up to which offset a restarted node keeps its log. */
  long keptByRestart(long end, long mark) {
    return end;
  }

  /** Whether a batch in a file is what was written, by its checksums. */
  boolean isWhole(long written, long found) {
    return written == found;
  }

  /** Compaction: up to which offset records may be removed. */
  long compacted(long lowWater, long highWater) {
    return lowWater;
  }

  /** Compaction: whether a record is no reason to remove older ones of its key. */
  boolean isLeftOut(List<?> record) {
    return false;
  }

  /**
   * Readers: the offset of a record in a compacted log.
   *
   * @param place how many records are left before it
   */
  long shownAt(long offset, long place) {
    return offset;
  }

  /** Processing: whether results and the position in the input are one batch. */
  boolean commitsTogether() {
    return true;
  }

  /** Processing: whether a member of this generation may still commit. */
  boolean isCurrent(long generation, long newest) {
    return generation == newest;
  }
}
