package io.synod.api.event;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import java.util.function.LongConsumer;

/**
 * What total order broadcast reports; the core of the node handles it. Later releases may add
 * kinds.
 */
@MayGrow
public sealed interface BroadcastEvent permits
    BroadcastEvent.Delivered, BroadcastEvent.SnapshotInstalled, BroadcastEvent.LeadershipLost,
    BroadcastEvent.ReadIndexAnswered, ConfigurationActivated, AcceptorsNeeded {
  /** toDeliver for one instance: once for each instance, in order, without gaps. */
  record Delivered(InstanceId instance, Value value) implements BroadcastEvent {}

  /**
   * A snapshot replaces everything ≤ {@code last}. Total order broadcast waits for
   * {@link io.synod.api.broadcast.TotalOrderBroadcast#snapshotRestored}.
   */
  record SnapshotInstalled(InstanceId last) implements BroadcastEvent {}

  /** This node led, and a higher ballot of another node has ended that. */
  record LeadershipLost() implements BroadcastEvent {}

  /**
   * The answer to {@link io.synod.api.broadcast.TotalOrderBroadcast#readIndex}, for the receiver
   * that was passed there.
   */
  record ReadIndexAnswered(LongConsumer receiver, long index) implements BroadcastEvent {}
}
