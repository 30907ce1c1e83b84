package io.synod.node.store;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;

/** What the checks of this node's store and log report; {@link StoreChecks} handles it. */
sealed interface StoreEvent {
  /** The store is the first one under its id, so the acceptor may vote; this is on disk. */
  record Admitted() implements StoreEvent {}

  /** A peer knows another store under this id. */
  record Refused(NodeId peer, Incarnation known) implements StoreEvent {}

  /**
   * Only if peers can forget: enough peers know an earlier store or this one, so that no later
   * store of this id can count as the first either.
   */
  record Replaced() implements StoreEvent {}

  /** {@link RestartCheck} or {@link LogComparison} has another result. */
  record ResultChanged() implements StoreEvent {}

  /** The store is an old copy; this is on disk. {@code peer} has seen a later state. */
  record OldCopyFound(NodeId peer) implements StoreEvent {}

  /** The result of {@link Strangers#problem} has changed. */
  record ConflictChanged() implements StoreEvent {}

  /** A quorum has another log than this node. */
  record LogDiverged(NodeId peer, InstanceId at) implements StoreEvent {}
}
