package io.synod.serving.gateway;

import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.replication.session.TimedCaller;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Turns the outcomes of the commands of one message into replies. Loop thread only. */
final class SessionReplies implements ReplicatedStateMachine.SessionListener, TimedCaller {
  private final NodeId self;
  private final long session;
  private final long first;
  private final int count;
  private final Consumer<ClientMessage> client;
  private final Optional<CallerTime.Limit> limit;
  private final LongSupplier nanosUntilClose;
  private Stage stage = Stage.WAITING;

  /** After a refusal, commands that were taken before it may still get their results. */
  private enum Stage { WAITING, REFUSED, COMPLETE }

  /** For the first {@code count} commands of that message. */
  SessionReplies(NodeId self, ClientMessage.Submit submit, int count,
      Consumer<ClientMessage> client, Optional<CallerTime.Limit> limit,
      LongSupplier nanosUntilClose) {
    this.self = self;
    this.session = submit.session();
    this.first = submit.sequence();
    this.count = count;
    this.client = client;
    this.limit = limit;
    this.nanosUntilClose = nanosUntilClose;
  }

  @Override
  public Optional<CallerTime.Limit> limit() {
    return limit;
  }

  @Override
  public long nanosUntilClose() {
    return nanosUntilClose.getAsLong();
  }

  /** Whether the client waits for no more replies. */
  boolean isComplete() {
    return stage == Stage.COMPLETE;
  }

  boolean isUnanswered() {
    return stage == Stage.WAITING;
  }

  @Override
  public void answered(long sequence, Outcome outcome) {
    if (sequence - first >= count - 1) {
      stage = Stage.COMPLETE;
    }
    client.accept(new ClientMessage.Result(session, sequence, outcome));
  }

  @Override
  public void refused(long sequence, boolean overloaded) {
    if (stage == Stage.WAITING) {
      stage = Stage.REFUSED;
    }
    client.accept(overloaded
        ? new Refusal(Kind.OVERLOADED, session, sequence, "too many commands wait at " + self)
        : new Refusal(Kind.UNAVAILABLE, session, sequence, self + " reaches no leader"));
  }

  @Override
  public void expired() {
    end(new Refusal(Kind.SESSION_EXPIRED, session, first, "the session is unknown or expired"));
  }

  @Override
  public void expiredBefore(long sequence) {
    end(Refusal.expiredBefore(session, sequence));
  }

  private void end(Refusal refusal) {
    stage = Stage.COMPLETE;
    client.accept(refusal);
  }
}
