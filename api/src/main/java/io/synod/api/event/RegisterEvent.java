package io.synod.api.event;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.register.Phase1Outcome;

/** What the register reports; the proposer handles it. Later releases may add kinds. */
@MayGrow
public sealed interface RegisterEvent {
  /** Phase 1 has ended. */
  record ReadEnded(Phase1Outcome outcome) implements RegisterEvent {}

  /** A write quorum has stored the 1c. */
  record BallotStored(Ballot ballot) implements RegisterEvent {}

  /**
   * A write quorum of the new configuration has stored the 1c and holds everything below it, so the
   * configuration is active.
   */
  record PrefixDurable(Ballot ballot) implements RegisterEvent {}

  /** A write quorum has voted for all instances ≤ {@code upTo}: their values are chosen. */
  record Chosen(Ballot ballot, InstanceId upTo) implements RegisterEvent {}

  /**
   * The leader should continue in its next ballot, because other acceptors take part there. With
   * Cheap Paxos, a main acceptor does not answer and the auxiliaries are needed, or all answer
   * again and the auxiliaries are no longer needed. In the variant {@code diskless}, an acceptor
   * has lost its memory and fewer answers are enough.
   */
  record NextBallotNeeded(Ballot ballot) implements RegisterEvent {}

  /**
   * A quorum has confirmed that the ballot was still the highest one after the requests up to
   * number {@code upTo} of {@link io.synod.api.register.RoundBasedRegister#confirm}.
   */
  record LeadershipConfirmed(long upTo) implements RegisterEvent {}

  /** An acceptor has promised {@code higher}: this ballot has ended. */
  record WriteAborted(Ballot ballot, Ballot higher) implements RegisterEvent {}
}
