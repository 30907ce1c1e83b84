package io.synod.peers.fitness;

import java.util.List;
import java.util.Optional;

/**
 * What a member is fit for. Each function returns the worst reason against it, or nothing. The
 * answers decide who gets a role and what a node reports; safety never depends on them.
 */
public final class Fitness {
  private static final List<Unfit> REASONS = List.of(Unfit.values());

  private Fitness() {}

  /** Why the cluster cannot count on it for commands now. */
  public static Optional<Unfit> forQuorum(MemberFacts member) {
    return first(Unfit.Duty.QUORUM, member);
  }

  /** Whether a change of members can count on it. A sick disk holds up only commands. */
  public static boolean votesForChange(MemberFacts member) {
    return forQuorum(member).isEmpty() || sickDisk(member).isPresent();
  }

  /** The trouble with its disk, if nothing else keeps it out of a quorum. */
  public static Optional<Unfit> sickDisk(MemberFacts member) {
    return forQuorum(member).filter(why -> why == Unfit.FULL_DISK || why == Unfit.HANGING_DISK);
  }

  /** Why it should not be given a vote now. */
  public static Optional<Unfit> toVote(MemberFacts member) {
    return first(Unfit.Duty.VOTE, member);
  }

  /** Why it should not be given the leadership now. */
  public static Optional<Unfit> toLead(MemberFacts member) {
    return first(Unfit.Duty.LEAD, member);
  }

  /** Why it would not answer commands and reads now, even with a leader and a quorum. */
  public static Optional<Unfit> toServe(MemberFacts member) {
    return first(Unfit.Duty.SERVE, member);
  }

  /** Why it should go before the others, if its group is to have fewer replicas. */
  public static Optional<Unfit> toKeep(MemberFacts member) {
    return first(Unfit.Duty.KEEP, member);
  }

  private static Optional<Unfit> first(Unfit.Duty duty, MemberFacts member) {
    for (Unfit reason : REASONS) {
      if (reason.bars(duty, member)) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }
}
