package io.synod.api.event;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import java.util.List;
import java.util.Optional;

/** What the proposer reports; total order broadcast handles it. Later releases may add kinds. */
@MayGrow
public sealed interface ConsensusEvent permits
    ConsensusEvent.Decided, ConsensusEvent.Ready, ConsensusEvent.EarlierBallotsSettled,
    ConsensusEvent.ConfigurationSwitched, ConsensusEvent.LeadershipConfirmed,
    ConsensusEvent.Deposed, ConsensusEvent.DecisionsMissing, ConfigurationActivated,
    AcceptorsNeeded {
  /**
   * (commit, v): the {@code values} are decided at consecutive instances, which start at
   * {@code first}. All events together have no gaps. The proposer waits for
   * {@link io.synod.api.consensus.RoundBasedConsensus#resume}.
   */
  record Decided(Ballot ballot, InstanceId first, List<Value> values) implements ConsensusEvent {}

  /** The proposer may propose now. */
  record Ready(Ballot ballot) implements ConsensusEvent {}

  /**
   * Everything that earlier ballots may have chosen is decided: a read index is valid from now on.
   */
  record EarlierBallotsSettled(Ballot ballot) implements ConsensusEvent {}

  /**
   * The same leader continues with {@code ballot} in another era; confirmations wait until the 1c
   * of that ballot is stored.
   */
  record ConfigurationSwitched(Ballot ballot, Era era) implements ConsensusEvent {}

  /**
   * This proposer's ballot was still the highest one after the requests up to number {@code upTo}
   * of {@link io.synod.api.consensus.RoundBasedConsensus#confirm}.
   */
  record LeadershipConfirmed(long upTo) implements ConsensusEvent {}

  /**
   * (abort, ·): the ballot {@code higher} is in use, and the values proposed here may or may not be
   * chosen.
   *
   * @param wasReady true if another leader has taken over; false if this proposer was still
   *     preparing, or if the master knows a higher ballot, whose proposer may have stopped long ago
   */
  record Deposed(Ballot higher, boolean wasReady) implements ConsensusEvent {}

  /**
   * Before it may propose, the decisions ≤ {@code upTo} must be fetched, for example from
   * {@code holder}.
   */
  record DecisionsMissing(InstanceId upTo, Optional<NodeId> holder) implements ConsensusEvent {}
}
