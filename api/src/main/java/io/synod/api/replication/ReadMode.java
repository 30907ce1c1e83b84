package io.synod.api.replication;

/** How recent the state must be that a read shows. */
public enum ReadMode {
  /**
   * Shows everything that was acknowledged before the read began; costs a round trip to a quorum.
   * Depends on no clock.
   */
  LINEARIZABLE,
  /**
   * Shows the same. While the leader holds a lease, a read at the leader needs no message, and a
   * read at another node needs one round trip to the leader. Without a lease it costs as much as
   * {@link #LINEARIZABLE}.
   *
   * <p>This mode relies on clocks: no monotonic clock of a node may run faster or slower than true
   * time by more than {@code synod.clock.drift-percent} percent, nor stop while others run, as the
   * clock of a suspended machine may. Otherwise an answer may be stale; writes and other reads are
   * not affected.
   */
  LEASE,
  /**
   * Answers from the local state, which is at least as new as a given index. The answer says which
   * index it shows. A node that knows that it is not a member, or is an auxiliary, answers
   * {@code Unavailable}.
   */
  STALE;

  /** @deprecated Use {@link #LINEARIZABLE}, which every node answers from its own state. */
  @Deprecated
  public static final ReadMode FOLLOWER = LINEARIZABLE;
}
