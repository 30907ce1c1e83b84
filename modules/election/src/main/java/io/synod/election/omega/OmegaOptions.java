package io.synod.election.omega;

/**
 * The differences between the elections of this package, apart from the timeouts. All of them trust
 * the lowest (epoch, id) among the processes that they hear.
 *
 * @param countsStarts whether the first epoch of a process is the number of its starts;
 *     otherwise epochs grow only when leadership is transferred or members change
 * @param keepsLeader whether a process that comes back ranks after the current leader, and
 *     every failure to lead counts like a crash
 * @param slowStart whether no process is trusted until a quorum was heard or the first timeout
 *     has passed
 * @param onlyConnected whether only a process that hears a quorum is a candidate
 * @param confirmation which processes must agree before a process counts as the leader
 */
record OmegaOptions(
    boolean countsStarts, boolean keepsLeader, boolean slowStart, boolean onlyConnected,
    Confirmation confirmation) {
  /** {@code omega}: figures 17 and 28, with the changes that {@link OmegaPlugin} explains. */
  static final OmegaOptions OMEGA = new OmegaOptions(true, true, true, true, Confirmation.QUORUM);

  /** {@code omega} with {@code synod.election.confirm = self}. */
  static final OmegaOptions UNCONFIRMED =
      new OmegaOptions(true, true, true, false, Confirmation.SELF);

  /** {@code unstable-processes}: exactly figures 17 and 28. */
  static final OmegaOptions UNSTABLE_PROCESSES =
      new OmegaOptions(true, false, true, false, Confirmation.QUORUM);

  /** {@code plain}: the lowest id that is heard. */
  static final OmegaOptions PLAIN = new OmegaOptions(false, false, false, false, Confirmation.SELF);

  /** {@code round-trip}: the lowest id heard within one round trip, which must pass first. */
  static final OmegaOptions ROUND_TRIP =
      new OmegaOptions(false, false, true, false, Confirmation.SELF);

  /**
   * {@code quorum-connected}: like {@code omega}, but a process follows any leader that it hears.
   */
  static final OmegaOptions QUORUM_CONNECTED =
      new OmegaOptions(true, true, true, true, Confirmation.LEADER_CLAIM);

  /** The processes that must agree that the trusted process leads. */
  enum Confirmation {
    /** This process alone. */
    SELF,
    /** A quorum of processes, as this process hears them. */
    QUORUM,
    /** {@link #QUORUM} for this process itself; another process only needs to trust itself. */
    LEADER_CLAIM
  }
}
