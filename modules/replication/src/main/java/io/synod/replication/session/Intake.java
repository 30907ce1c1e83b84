package io.synod.replication.session;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.machine.Throttle;
import java.util.function.IntSupplier;

/**
 * The way of a caller's command into the log, for all sessions of a node.
 *
 * @param level that of the applied log
 */
public record Intake(Admission admission, Throttle throttle, LeaderForwarder forwarder,
    IntSupplier level, PendingCommands.RetransmissionFactory retransmissions) {
  /** For a command that has never entered the log, and whose time is over. */
  Outcome rejection() {
    return throttle.cause().filter(any -> forwarder.open())
        .map(why -> new Outcome.Rejected(Reason.OVERLOADED, why + ": submit less at a time"))
        .orElse(new Outcome.Rejected(Reason.UNAVAILABLE, "no leader could be reached in time"));
  }
}
