package io.synod.client.core;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.KnownError;
import io.synod.api.transport.PeerAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A read of the log without an answer. If a replica lacks the commands, another may have them. */
final class PendingLogRead extends Question<LogOutcome> {
  private final Position after;
  private final int maxBytes;
  /** Where the log begins at the nodes that lack the commands. */
  private final Map<PeerAddress, Position> truncated = new HashMap<>();

  PendingLogRead(Position after, int maxBytes, long deadline) {
    super(deadline);
    this.after = after;
    this.maxBytes = Math.max(1, maxBytes);
  }

  /** Empty if other nodes are to be asked. */
  Optional<LogOutcome> answered(NodeChoice nodes, ClientMessage.LogResult result) {
    if (!result.truncated()) {
      return Optional.of(new LogOutcome.Commands(result.commands(), result.next()));
    }
    truncated.put(nodes.current(), result.next());
    return nodes.areAllIn(truncated.keySet()) ? oldest() : Optional.empty();
  }

  private Optional<LogOutcome> oldest() {
    return truncated.values().stream().min(Comparator.comparing(Position::instance))
        .map(LogOutcome.Truncated::new);
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  ClientMessage message(long request) {
    return new ClientMessage.ReadLog(request, after, maxBytes);
  }

  @Override
  LogOutcome unavailable(String detail) {
    return oldest().orElse(new LogOutcome.Unavailable(detail));
  }

  @Override
  LogOutcome closed() {
    return new LogOutcome.Unavailable(ClientCore.CLOSED);
  }

  @Override
  LogOutcome failed(String detail) {
    return new LogOutcome.Refused(KnownError.of(detail) == KnownError.NO_STATE_STREAM
        ? "the release of this node cannot send its state: upgrade Synod" : detail);
  }
}
