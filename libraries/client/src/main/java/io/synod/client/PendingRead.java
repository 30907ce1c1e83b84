package io.synod.client;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;

/** A read without an answer. */
final class PendingRead extends Pending<ReadOutcome> {
  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;
  private boolean onItsWay;
  private long waitingSince;

  PendingRead(ReadMode mode, InstanceId minIndex, byte[] query, long deadline) {
    super(deadline);
    this.mode = mode;
    this.minIndex = minIndex;
    this.query = query;
  }

  @Override
  void deliver(ClientCore core, long now) {
    core.read(this);
  }

  @Override
  void refuseAsClosed(ClientCore core) {
    core.settle(this, new ReadOutcome.Unavailable(ClientCore.CLOSED));
  }

  int size() {
    return query.length;
  }

  boolean onItsWay() {
    return onItsWay;
  }

  /** The time since which the node has owed an answer. */
  long waitingSince() {
    return waitingSince;
  }

  void waitFrom(long now) {
    waitingSince = now;
  }

  void sendAgain() {
    onItsWay = false;
  }

  ClientMessage.Query send(long request, long now) {
    onItsWay = true;
    waitingSince = now;
    return new ClientMessage.Query(request, mode, minIndex, query);
  }
}
