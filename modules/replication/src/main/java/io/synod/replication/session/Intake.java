package io.synod.replication.session;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.RunLimit;
import io.synod.api.format.Feature;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.machine.Throttle;
import java.util.function.IntSupplier;

/**
 * The way of a caller's command into the log, for all sessions of a node.
 *
 * @param level that of the applied log
 * @param runs what the broadcast and the settings allow
 */
public record Intake(Admission admission, Throttle throttle, LeaderForwarder forwarder,
    IntSupplier level, RunLimit runs, PendingCommands.RetransmissionFactory retransmissions) {
  private static final RunLimit NO_RUNS = new RunLimit(1, 0);

  /** Offers runs to that broadcast. None is larger than a single command may be. */
  public static RunLimit runsOf(TotalOrderBroadcast broadcast, Settings settings) {
    RunLimit taken = broadcast.acceptRuns(CommandRun::count);
    return new RunLimit(Math.min(CommandRun.MOST_COMMANDS, taken.commands()), Math.min(
        CommandRun.MOST_BYTES,
        Math.min(taken.bytes(), settings.get(ReplicationSettings.MAX_COMMAND))));
  }

  RunLimit runLimit() {
    return Feature.COMMAND_RUNS.isIn(level.getAsInt()) ? runs : NO_RUNS;
  }

  /** For a command that has never entered the log, and whose time is over. */
  Outcome rejection() {
    return throttle.cause().filter(any -> forwarder.open())
        .map(why -> new Outcome.Rejected(Reason.OVERLOADED, why + ": submit less at a time"))
        .orElse(new Outcome.Rejected(Reason.UNAVAILABLE, "no leader could be reached in time"));
  }
}
