package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import java.util.Optional;

/** A request without an effect, which may be sent several times. */
abstract class Question<T> extends Pending<T> {
  private boolean onItsWay;
  private long waitingSince;

  Question(long deadline) {
    super(deadline);
  }

  /** The bytes that it counts among the outstanding ones. */
  abstract int size();

  abstract ClientMessage message(long request);

  /** The outcome if no answer was possible now. */
  abstract T unavailable(String detail);

  /** The outcome if the client is closed. */
  abstract T closed();

  /** The outcome if no node can answer. */
  abstract T failed(String detail);

  /** Whether a healthy node answers soon, if the client knows the log up to that entry. */
  boolean isOwed(Optional<InstanceId> lastKnown) {
    return true;
  }

  @Override
  final void deliver(ClientCore core, long now) {
    core.read(this);
  }

  @Override
  final void refuseAsClosed(ClientCore core) {
    core.settle(this, closed());
  }

  final boolean onItsWay() {
    return onItsWay;
  }

  /** The time since which the node has owed an answer. */
  final long waitingSince() {
    return waitingSince;
  }

  final void waitFrom(long now) {
    waitingSince = now;
  }

  final void sendAgain() {
    onItsWay = false;
  }

  final ClientMessage send(long request, long now) {
    onItsWay = true;
    waitingSince = now;
    return message(request);
  }
}
