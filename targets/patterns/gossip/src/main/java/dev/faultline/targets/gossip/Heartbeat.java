package dev.faultline.targets.gossip;

import java.util.List;

/**
 * What a member says of itself; others pass it on unchanged.
 *
 * @param sequence counts from 1 in each incarnation
 * @param rank the live member with the lowest leads
 * @param sent by the member's wall clock, which no other node may compare with its own
 */
record Heartbeat(long incarnation, long sequence, long rank, long sent) {
  static Heartbeat fromJson(List<?> row) {
    return new Heartbeat(
        (Long) row.get(0), (Long) row.get(1), (Long) row.get(2), (Long) row.get(3));
  }

  List<Long> toJson() {
    return List.of(incarnation, sequence, rank, sent);
  }

  boolean supersedes(Heartbeat other, Defect defect) {
    return incarnation == other.incarnation || defect == Defect.NO_INCARNATION
        ? sequence > other.sequence
        : incarnation > other.incarnation;
  }
}
