package io.synod.testkit.oracle;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.register.Phase1Outcome;
import java.util.List;
import java.util.Optional;

/** An event at the interface between two layers of a node. Later releases may add kinds. */
@MayGrow
public sealed interface LayerEvent {
  /**
   * Register: read(k) was called for all instances from {@code first} on, for the first time in
   * that era.
   */
  record ReadInvoked(Ballot ballot, Era era, InstanceId first) implements LayerEvent {}

  /**
   * Register: read(k) has returned its final result: the reader asks in no further era, and uses
   * the result next.
   */
  record ReadReturned(InstanceId first, Phase1Outcome outcome) implements LayerEvent {}

  /**
   * Register: write(k, v) was called for consecutive instances; the values are a 1c's window, or
   * one value.
   */
  record WriteInvoked(Ballot ballot, Era era, InstanceId first, List<Value> values)
      implements LayerEvent {}

  /** Register: write(k, ·) has committed at all instances up to {@code upTo}. */
  record WriteCommitted(Ballot ballot, InstanceId upTo) implements LayerEvent {}

  /** Register: write(k, ·) was aborted. */
  record WriteAborted(Ballot ballot, Ballot higher) implements LayerEvent {}

  /** Register: the node knows that this store of a member has lost its memory. */
  record Recovered(NodeId node, Incarnation lost) implements LayerEvent {}

  /** Consensus: propose(k, ·) has committed. */
  record Decided(Ballot ballot, InstanceId instance, Value value) implements LayerEvent {}

  /** Consensus: the pending proposals of ballot k were aborted. */
  record Deposed(Ballot ballot, Ballot higher) implements LayerEvent {}

  /** Election: leader() returns another node than before. */
  record LeaderChanged(Optional<NodeId> leader) implements LayerEvent {}

  /** Election: this node asks for that member as the next leader. */
  record TransferAsked(NodeId successor) implements LayerEvent {}

  /** Election: this node leads, and transfers the leadership to a member that it prefers. */
  record YieldedToPreferred(NodeId successor) implements LayerEvent {}
}
