package io.synod.testkit.oracle.history;

import io.synod.api.model.Ballot;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;

/** Receives the events that {@link BallotHistory} derives from messages and records. */
public interface ProposalWatcher {
  /** A ballot's 1c was seen for the first time; its window does not count as proposed yet. */
  default void safe(BallotView view) {}

  /** A second, different 1c was seen for a ballot. */
  default void twoOneCs(BallotView view, Phase1c second) {}

  /**
   * A 2a, or a value of a 1c's window, was seen for an instance for the first time in that ballot.
   */
  default void proposed(Ballot ballot, long instance, Value value) {}

  /** Two values were seen in one ballot at one instance; the first may be from the 1c's window. */
  default void twoValues(BallotView view, long instance, Value first, Value second) {}

  /** A write quorum has voted; {@code value} is null if no message has shown the value. */
  default void chosen(Ballot ballot, long instance, Value value) {}

  /** A write quorum has stored the 1c, so its era is active. */
  default void active(BallotView view) {}
}
