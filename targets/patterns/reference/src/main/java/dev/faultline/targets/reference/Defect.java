package dev.faultline.targets.reference;

import java.util.Arrays;

/** The points at which broken variants differ from the correct one, each at exactly one. */
enum Defect {
  NONE("correct", "one primary, which writes to disk before it answers", ""),

  CACHED_READS(
      "cached-reads", "a read returns the value that the node itself saw last", "register") {
    @Override
    boolean remembers(Call call) {
      return call.on().equals("register") && call.f().equals("read");
    }
  },

  BLIND_CAS("blind-cas", "a compare-and-set does not compare", "cas-register") {
    @Override
    boolean compares() {
      return false;
    }
  },

  FORGETS_ADDS("forgets-adds", "added set elements are kept in memory only", "set") {
    @Override
    boolean keeps(Call call) {
      return !call.on().equals("set");
    }
  },

  DOUBLES_ADDS("doubles-adds", "an addition that arrives twice counts twice", "counter") {
    @Override
    boolean knowsAgain(String on) {
      return !on.equals("counter");
    }
  },

  FORGETS_IDS("forgets-ids", "the last generated id is kept in memory only", "unique-ids") {
    @Override
    boolean keeps(Call call) {
      return !call.on().equals("unique-ids");
    }
  },

  REDELIVERS("redelivers", "dequeues are recorded in memory only", "queue") {
    @Override
    boolean keeps(Call call) {
      return !call.f().equals("dequeue");
    }
  },

  EARLY_APPENDS("early-appends", "an append is answered before it is on disk", "append-log") {
    @Override
    boolean answersEarly(Call call) {
      return call.f().equals("append");
    }
  },

  GIVES_LATER("gives-later", "a transfer debits at once and credits with the next one", "bank") {
    @Override
    boolean givesAtOnce() {
      return false;
    }
  },

  RESUMES_LATE("resumes-late", "a watch that resumes misses one event", "watch") {
    @Override
    int skipped(long from) {
      return from > 1 ? 1 : 0;
    }
  },

  OWN_LOCKS("own-locks", "each node grants locks without the primary", "lock") {
    @Override
    boolean asksThePrimary(String on) {
      return !on.equals("lock");
    }
  },

  RESIGNS_LATE(
      "resigns-late", "a resigning leader claims to lead until the answer comes", "leader") {
    @Override
    boolean believesNoMore() {
      return false;
    }
  },

  KEEPS_FIRST_STEP("keeps-first-step", "a saga that fails keeps its first step", "saga") {
    @Override
    int firstUndone() {
      return 1;
    }
  },

  SENDS_AGAIN("sends-again", "a record that arrives twice is processed twice", "processing") {
    @Override
    boolean knowsAgain(String on) {
      return !on.equals("processing");
    }
  },

  REVIVES_KEYS(
      "revives-keys", "compaction drops a tombstone before what it deletes", "compacted-log") {
    @Override
    boolean deletesFirst() {
      return false;
    }
  },

  NEWEST_FIRST("newest-first", "a reader gets the newest message first", "channel") {
    @Override
    boolean oldestFirst() {
      return false;
    }
  },

  LACKS_FIRST_EVENT(
      "lacks-first-event", "a view lacks the first event of every aggregate", "events") {
    @Override
    int firstViewed() {
      return 2;
    }
  },

  ACKS_REFUSED("acks-refused", "an item that is refused is told a place too", "batch") {
    @Override
    boolean tellsRefusals() {
      return false;
    }
  };

  private final String variant;
  private final String summary;
  private final String workload;

  Defect(String variant, String summary, String workload) {
    this.variant = variant;
    this.summary = summary;
    this.workload = workload;
  }

  /** The defect of a variant, outside of transactions. */
  static Defect of(String variant) {
    if (TransactionDefect.of(variant) != null) {
      return NONE;
    }
    return Arrays.stream(values())
        .filter(d -> d.variant.equals(variant))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("reference has no variant '" + variant + "'"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }

  /** The workload that shows it; empty for the correct one. */
  String workload() {
    return workload;
  }

  /** Primary: whether a change goes to the journal. */
  boolean keeps(Call call) {
    return true;
  }

  /** Primary: whether a change of this interface that comes twice is carried out once. */
  boolean knowsAgain(String on) {
    return true;
  }

  /** Primary: whether a call is answered before what it shows is on disk. */
  boolean answersEarly(Call call) {
    return false;
  }

  /** Banks: whether a transfer gives when it takes. */
  boolean givesAtOnce() {
    return true;
  }

  /** Sagas: the first step, from 0, that a failed saga undoes. */
  int firstUndone() {
    return 0;
  }

  /** Compacted logs: whether a tombstone goes only with all older records of its key. */
  boolean deletesFirst() {
    return true;
  }

  /** Events: the first version of an aggregate that a view counts. */
  int firstViewed() {
    return 1;
  }

  /** Channels: whether a receive shows messages in the order in which they were sent. */
  boolean oldestFirst() {
    return true;
  }

  /** Batches: whether the result of an item says that it was refused. */
  boolean tellsRefusals() {
    return true;
  }

  /** Watches: how many events from a revision on are left out. */
  int skipped(long from) {
    return 0;
  }

  /** Registers: whether a compare-and-set compares. */
  boolean compares() {
    return true;
  }

  /** Any node: whether it answers a call from what it saw, if it saw it. */
  boolean remembers(Call call) {
    return false;
  }

  /** Any node: whether it leaves objects of this interface to the primary. */
  boolean asksThePrimary(String on) {
    return true;
  }

  /** Candidate: whether it ceases to believe at once when it resigns. */
  boolean believesNoMore() {
    return true;
  }
}
