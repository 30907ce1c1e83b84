package io.synod.replication.session;

import io.synod.api.format.Feature;
import io.synod.api.replication.Outcome;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Binds a command to one leadership of this node. The command is never forwarded. When the
 * leadership has ended, a withdrawal takes its place in the session, and the log shows which of the
 * two came first.
 *
 * @param lasts whether that leadership lasts; once false, always false
 * @param level that of the applied log
 */
record Fence(BooleanSupplier lasts, IntSupplier level, LeaderForwarder forwarder)
    implements PendingCommands.Route {
  static final Outcome ENDED = new Outcome.Rejected(Outcome.Rejected.Reason.CLOSED,
      "this node does not lead with that fencing token: end the task that has got it");

  /** A new log is about to get its level, and cannot take a withdrawal before. */
  @Override
  public boolean isOpen() {
    return Feature.WITHDRAWALS.isIn(level.getAsInt());
  }

  /** Why a command that has not been sent is rejected. */
  Optional<Outcome> rejection() {
    if (!lasts.getAsBoolean()) {
      return Optional.of(ENDED);
    }
    return isOpen() || level.getAsInt() == Feature.NEW_LOG ? Optional.empty()
        : Optional.of(new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE,
            Feature.WITHDRAWALS.refusal("a command under a fencing token")));
  }

  @Override
  public boolean send(byte[] entry) {
    return lasts.getAsBoolean() ? forwarder.offerFenced(entry)
        : forwarder.offer(LogEntry.withdrawal(entry));
  }
}
