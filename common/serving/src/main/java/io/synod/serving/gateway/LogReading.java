package io.synod.serving.gateway;

import io.synod.api.log.LogOutcome;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A client's read of the log. Loop thread only. */
record LogReading(
    long request, ClientGuide guide, BooleanSupplier room, Consumer<ClientMessage> reply)
    implements ReplicatedStateMachine.LogReader {
  @Override
  public boolean hasRoom() {
    return room.getAsBoolean();
  }

  @Override
  public void accept(LogOutcome outcome) {
    reply.accept(message(outcome));
  }

  private ClientMessage message(LogOutcome outcome) {
    if (outcome instanceof LogOutcome.Commands page) {
      // Without this check, a partitioned node would keep returning empty results.
      return page.commands().isEmpty() && guide.state() instanceof ClientMessage.Stalled stalled
          ? new ClientMessage.Refusal(Kind.UNAVAILABLE, 0, request, stalled.reason())
          : new ClientMessage.LogResult(request, false, page.next(), page.commands());
    } else if (outcome instanceof LogOutcome.Truncated gone) {
      return new ClientMessage.LogResult(request, true, gone.first(), List.of());
    } else if (outcome instanceof LogOutcome.Refused refused) {
      return new ClientMessage.Refusal(Kind.INVALID, 0, request, refused.detail());
    }
    return new ClientMessage.Refusal(
        Kind.UNAVAILABLE, 0, request, ((LogOutcome.Unavailable) outcome).detail());
  }
}
