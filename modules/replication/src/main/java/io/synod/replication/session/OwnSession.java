package io.synod.replication.session;

import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.replication.KeepAlive;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import java.util.Optional;

/**
 * The session of the embedding program, with its unfinished commands. It is opened with the first
 * command, and again after it has expired. Commands that the expired session has not applied go on
 * in the new one.
 */
public final class OwnSession {
  public static final long NO_SESSION = -1;

  private final NodeContext context;
  private final SessionTable table;
  private final PendingSessions openings;
  private final PendingCommands commands;
  private final int maxCommand;
  private final long requestTimeoutNanos;
  private final int maxWaiting;
  private final long maxWaitingBytes;
  private long number = NO_SESSION;
  private boolean opening;

  public OwnSession(
      NodeContext context, SessionTable table, PendingSessions openings, LeaderForwarder forwarder,
      PendingCommands.RetransmissionFactory retransmissions) {
    Settings settings = context.settings();
    this.context = context;
    this.table = table;
    this.openings = openings;
    this.commands = new PendingCommands(() -> number, 1, forwarder::offer, retransmissions);
    this.maxCommand = Math.toIntExact(settings.get(ReplicationSettings.MAX_COMMAND));
    this.requestTimeoutNanos = settings.nanos(ReplicationSettings.REQUEST_TIMEOUT);
    this.maxWaiting = settings.get(ReplicationSettings.MAX_WAITING);
    this.maxWaitingBytes = settings.get(ReplicationSettings.MAX_WAITING_BYTES);
  }

  /** Rejects a command of that size if it is too large, or if too many commands wait. */
  public Optional<Outcome> rejection(int bytes) {
    if (bytes > maxCommand) {
      return Optional.of(
          new Outcome.Rejected(Reason.TOO_LARGE, bytes + " bytes; the limit is " + maxCommand));
    }
    return hasRoomFor(bytes) ? Optional.empty() : Optional.of(new Outcome.Rejected(
        Reason.OVERLOADED, commands.size() + " commands of " + commands.bytes()
            + " bytes wait: see " + ReplicationSettings.MAX_WAITING.key() + " and "
            + ReplicationSettings.MAX_WAITING_BYTES.key()));
  }

  /** A command that timed out after it was sent may still take effect, so it still counts. */
  private boolean hasRoomFor(int bytes) {
    return commands.size() < maxWaiting
        && (commands.isEmpty() || commands.bytes() + bytes <= maxWaitingBytes);
  }

  /** Takes a command that has no number yet. */
  public void add(PendingCommands.Pending command) {
    commands.add(command);
    openIfNeeded();
  }

  private long deadline() {
    return context.clock().nanos() + requestTimeoutNanos;
  }

  private void openIfNeeded() {
    if (number == NO_SESSION && commands.hasUnsent() && !opening) {
      opening = true;
      openings.open(context.random().nextLong(), deadline(), opened -> {
        opening = false;
        number = opened;
        openIfNeeded(); // after a time-out there is no session yet
      });
    }
  }

  public void sendPending() {
    if (!commands.hasUnsent()) {
      return;
    }
    if (number != NO_SESSION && table.get(number) == null) {
      expired(number);
    }
    if (number == NO_SESSION) {
      openIfNeeded();
    } else {
      commands.sendPending();
    }
  }

  public void sendAgain() {
    commands.rewind();
    sendPending();
  }

  public void keepAlive(KeepAlive entries) {
    entries.keep(number);
  }

  public void expireDeadlines(long now) {
    commands.expireDeadlines(now);
  }

  /** Returns whether the command was waiting here. */
  public boolean answered(long session, long sequence, Outcome outcome) {
    return session == number && commands.answered(sequence, outcome);
  }

  /** The table comes from a snapshot now. */
  public void restored() {
    Optional.ofNullable(table.get(number)).ifPresent(commands::restored);
  }

  public void expired(long session) {
    if (session == number) {
      number = NO_SESSION;
      commands.expired(table.notAppliedFrom(session).orElse(Long.MAX_VALUE));
    }
  }

  public long waitingBytes() {
    return commands.bytes();
  }

  public int waiting() {
    return commands.size();
  }
}
