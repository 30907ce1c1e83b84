package io.synod.reconfig.goal;

/** What a leader knows about a member or a candidate. */
public enum Condition {
  /** It answers and has caught up, so it can get or keep a vote. */
  READY,
  /** It answers, but is behind, or has failed a short while ago. */
  UNPROVEN,
  /** It votes for a change, but its disk holds up commands. The goal gives it more time. */
  SICK,
  /** It does not answer, or is suspended, but the goal gives it more time. */
  AWAY,
  /** It has not been able to vote for too long. */
  FAILED,
  /** The same, but only because its store is new: it answers and has caught up. */
  EMPTIED,
  /** It has been sick for too long. */
  INCURABLE;

  public boolean answers() {
    return counts() || this == SICK || this == INCURABLE;
  }

  /** Whether it counts for the quorums of commands. */
  boolean counts() {
    return this == READY || this == UNPROVEN;
  }

  boolean hasFailed() {
    return this == FAILED || this == EMPTIED || this == INCURABLE;
  }
}
