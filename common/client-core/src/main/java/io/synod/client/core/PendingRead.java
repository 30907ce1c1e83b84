package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;

/** A query without an answer. */
sealed class PendingRead extends Question<ReadOutcome> permits PendingWatch {
  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;

  PendingRead(ReadMode mode, InstanceId minIndex, byte[] query, long deadline) {
    super(deadline);
    this.mode = mode;
    this.minIndex = minIndex;
    this.query = query;
  }

  /** The API and the messages have no mode for a watch: it is a stale read that names an entry. */
  static PendingRead of(ReadMode mode, InstanceId minIndex, byte[] query, long deadline) {
    return mode == ReadMode.STALE && !minIndex.equals(InstanceId.NONE)
        ? new PendingWatch(minIndex, query, deadline)
        : new PendingRead(mode, minIndex, query, deadline);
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
    return new ReadOutcome.Unavailable(detail, false);
  }

  @Override
  ReadOutcome closed() {
    return new ReadOutcome.Unavailable(ClientCore.CLOSED, true);
  }

  @Override
  ReadOutcome failed(String detail) {
    return new ReadOutcome.Failed(detail);
  }
}
