package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.function.Consumer;

/** Turns the outcomes of the commands of one message into replies. Loop thread only. */
final class SessionReplies implements ReplicatedStateMachine.SessionListener {
  private final NodeId self;
  private final long session;
  private final long first;
  private final int count;
  private final Consumer<ClientMessage> client;
  private Stage stage = Stage.WAITING;

  /** After a refusal, commands that were taken before it may still get their results. */
  private enum Stage { WAITING, REFUSED, COMPLETE }

  /** For {@code count} commands from the sequence {@code first} on. */
  SessionReplies(NodeId self, long session, long first, int count, Consumer<ClientMessage> client) {
    this.self = self;
    this.session = session;
    this.first = first;
    this.count = count;
    this.client = client;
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
