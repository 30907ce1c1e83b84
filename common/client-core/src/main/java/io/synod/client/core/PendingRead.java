package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;

/** A query without an answer. */
final class PendingRead extends Question<ReadOutcome> {
  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;

  PendingRead(ReadMode mode, InstanceId minIndex, byte[] query, long deadline) {
    super(deadline);
    this.mode = mode;
    this.minIndex = minIndex;
    this.query = query;
  }

  /** Whether it waits for the entry after that one, which may never come. */
  boolean follows(InstanceId last) {
    return mode == ReadMode.STALE && minIndex.equals(last.next());
  }

  @Override
  int size() {
    return query.length;
  }

  @Override
  ClientMessage message(long request) {
    return new ClientMessage.Query(request, mode, minIndex, query);
  }

  @Override
  ReadOutcome unavailable(String detail) {
    return new ReadOutcome.Unavailable(detail);
  }

  @Override
  ReadOutcome failed(String detail) {
    return new ReadOutcome.Failed(detail);
  }
}
