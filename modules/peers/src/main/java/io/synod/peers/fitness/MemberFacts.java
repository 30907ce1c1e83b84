package io.synod.peers.fitness;

import io.synod.api.model.NodeId;
import io.synod.api.model.Role;

/**
 * What a node knows about a member or a candidate now, or about itself. {@link Fitness} says what
 * follows from it.
 *
 * @param role in the active era; a node without one counts as a learner
 * @param answers whether it has reported lately, or is an auxiliary that need not
 * @param lacksVote whether it should vote or lead, but its store may not
 * @param knowsEra whether it has the active era on disk
 * @param keepsFailing whether it is in a crash loop, or its link comes and goes
 * @param outvoted whether a majority of the replicas has another state
 * @param draining whether its host is to be emptied
 */
public record MemberFacts(
    Role role, boolean answers, boolean lacksVote, Disk disk, Log log, boolean knowsEra,
    boolean keepsFailing, boolean outvoted, Machine machine, boolean draining) {
  /** A disk that has been slow for seconds hangs. */
  public enum Disk { GOOD, SLOW, HANGING, FULL }

  /** How much of the log it has. */
  public enum Log {
    /** All that was decided a second before its last report. */
    CAUGHT_UP,
    BEHIND,
    /** It lacks votes that the passive acceptors have deleted. */
    LEFT_BEHIND
  }

  /** How far its state machine has applied the log that it has. */
  public enum Machine {
    KEEPS_UP,
    /** It serves with a delay, as under overload, or all replicas are as slow. */
    BUSY,
    /** It is seconds behind the others, or has not applied what they had before a request. */
    BEHIND,
    /** It has not answered since a request. */
    UNKNOWN
  }

  /** The facts about each node. Loop thread only. */
  public interface Source {
    MemberFacts factsOf(NodeId id);

    /**
     * For a request that was made so long ago. Earlier reports do not count, because operators act
     * right after a failure, and the member must have what was decided then.
     */
    MemberFacts factsSince(NodeId id, long nanosAgo);
  }

  /** The facts after a change that gives this role to the store that it has now. */
  public MemberFacts given(Role other) {
    return new MemberFacts(
        other, answers, false, disk, log, knowsEra, keepsFailing, outvoted, machine, draining);
  }
}
