package io.synod.client.core;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import java.util.Optional;

/** A query that is answered when the log has a given entry, which may not exist yet. */
final class PendingWatch extends PendingRead {
  private final InstanceId awaited;

  PendingWatch(InstanceId awaited, byte[] query, long deadline) {
    super(ReadMode.STALE, awaited, query, deadline);
    this.awaited = awaited;
  }

  /** An idle log never gets its next entry. A node that lacks any other one is behind. */
  @Override
  boolean isOwed(Optional<InstanceId> lastKnown) {
    return lastKnown.filter(last -> last.next().equals(awaited)).isEmpty();
  }
}
