package io.synod.testkit.oracle;

import java.util.Locale;

/**
 * Every situation in which an oracle does not check its property. Reports count how often each one
 * has applied; {@code docs/simulation.md} gives the reasons.
 */
public enum Exemption {
  /** An old copy that no node could detect has given a wrong answer. All oracles end. */
  DATA_LOST,
  /** The search for an order of the clients' history has reached its limit. */
  HISTORY_TOO_HARD,
  /** An earlier request of the operator has made a configuration that the lasting faults stop. */
  CHANGED_BEYOND_TOLERANCE,
  /** A restarted acceptor waits for a peer, because it has never reached the witness before. */
  WITNESS_WITHOUT_MARK,
  /** Processes that reach the same disks, but not each other, decide commands only now and then. */
  DUEL_OVER_DISKS,
  /** The cluster would not have tolerated the lasting fault of the seed, so it has not happened. */
  NO_FAULT_TOLERATED,
  /** Commands wait at an auxiliary or a node that is no member, and it reports no problem. */
  STALL_WITHOUT_REPLICA,
  /** An auxiliary that had the log, or was to get it, follows a message from that time. */
  AUXILIARY_INVITED_LATE,
  /** The time until a leader decides is not limited while a change is pending. */
  DECISION_TIME_IN_CHANGE,
  /** That time begins only when the leader has given the initial members their time to meet. */
  FOUNDER_AWAITED,
  /** A node that does not know the newest era yet may change its leader without a fault. */
  LEADER_OF_LATE_MEMBER,
  /** The common election of a swap ends after the last fault, which may change the leader. */
  LEADER_IN_SWAP,
  /** A restarted member may take over in an election that need not keep a working leader. */
  LEADER_AFTER_RESTART,
  /** Two reads of the register are not compared, because read quorums need not intersect. */
  DISJOINT_READS,
  /** A read under a lease may be stale, because clocks exceed their bound. */
  LEASE_READ_BEYOND_DRIFT,
  /** Two nodes may hold the leader lease: clocks exceed their bound, or their eras differ. */
  LEADER_LEASE_UNCHECKED,
  /** Log time that a clock beyond its bound has lost may come back after a restart. */
  TIME_BEYOND_DRIFT,
  /** Log time has jumped by 0.5 to 1 s in a variant in which a node may lead alone. */
  TIME_OF_LONE_LEADER,
  /** Replicas report a difference that the run has planted. */
  PLANTED_DIFFERENCE;

  /** The name in reports. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
