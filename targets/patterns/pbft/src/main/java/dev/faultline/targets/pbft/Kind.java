package dev.faultline.targets.pbft;

/** The kinds of {@link Statement}, with what content and parts each has. */
enum Kind {
  /** Content {@code [session, function, key, value]}; its number rises within the session. */
  REQUEST,
  /** Content {@code [session, result]}; it has the number of its request. */
  REPLY,
  /** Content: the digest of the parts, which are one request, or none for the null request. */
  PRE_PREPARE,
  /** Content: the digest that a backup has accepted. */
  PREPARE,
  /** Content: the digest that a replica has prepared. */
  COMMIT,
  /** Content: the digest of the state after this sequence number. */
  CHECKPOINT,
  /** Parts: a {@link #STABLE}, and a {@link #PREPARED} for each later request that is prepared. */
  VIEW_CHANGE,
  /** Parts: 2f + 1 view changes, and the pre-prepares that follow from them. */
  NEW_VIEW,
  /** The last view entered and the last number executed; content: the stable checkpoint's. */
  STATUS,
  /** A certificate: a pre-prepare and 2f prepares. */
  PREPARED,
  /** A certificate: a pre-prepare and 2f + 1 commits. */
  COMMITTED,
  /** A certificate: 2f + 1 checkpoints; content: the state. */
  STABLE;

  /** A certificate has no signature of its own; those of its parts prove it. */
  boolean isCertificate() {
    return this == PREPARED || this == COMMITTED || this == STABLE;
  }
}
