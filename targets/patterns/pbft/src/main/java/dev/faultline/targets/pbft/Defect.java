package dev.faultline.targets.pbft;

import java.util.Arrays;

/** The points at which broken variants differ from the correct one, each at exactly one. */
enum Defect {
  NONE("correct", "quorums of different replicas that agree in view, sequence number and digest"),

  COUNT_BY_SEQUENCE(
      "count-by-sequence",
      "votes count for their sequence number, whatever their view and digest") {
    @Override
    boolean supports(Statement vote, Statement proposal) {
      return vote.sequence() == proposal.sequence();
    }
  },

  COUNT_DUPLICATES("count-duplicates", "a vote that arrives again is counted again") {
    @Override
    boolean countsSignersOnce() {
      return false;
    }
  },

  TRUST_ONE_REPLY("trust-one-reply", "a client accepts the first reply") {
    @Override
    int repliesNeeded() {
      return 1;
    }
  },

  FORGET_PREPARED("forget-prepared", "a new view has null requests in place of the prepared ones") {
    @Override
    boolean keepsPrepared() {
      return false;
    }
  };

  private final String variant;
  private final String summary;

  Defect(String variant, String summary) {
    this.variant = variant;
    this.summary = summary;
  }

  static Defect of(String variant) {
    return Arrays.stream(values())
        .filter(d -> d.variant.equals(variant))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("pbft has no variant '" + variant + "'"));
  }

  String variant() {
    return variant;
  }

  String summary() {
    return summary;
  }

  /** Replica: whether a prepare or commit counts for a pre-prepare. */
  boolean supports(Statement vote, Statement proposal) {
    return vote.matches(proposal);
  }

  /** Replica: whether a prepare or commit replaces the earlier one of its signer. */
  boolean countsSignersOnce() {
    return true;
  }

  /** Client: how many replicas must give the same result. */
  int repliesNeeded() {
    return Settings.F + 1;
  }

  /** Replica: whether a prepared request keeps its sequence number in a new view. */
  boolean keepsPrepared() {
    return true;
  }
}
