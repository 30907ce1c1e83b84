package io.synod.replication.session;

import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.replication.KeepAlive;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.machine.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The session of the embedding program, with its unfinished commands. It is opened with the first
 * command, and again after it has expired. Commands that the expired session has not applied go on
 * in the new one.
 */
public final class OwnSession {
  public static final long NO_SESSION = -1;

  private final NodeContext context;
  private final AppliedSessions sessions;
  private final PendingSessions openings;
  private final PendingCommands commands;
  private final Intake intake;
  private final int maxCommand;
  private final long requestTimeoutNanos;
  private final int maxWaiting;
  private final long maxWaitingBytes;
  private long number = NO_SESSION;
  private boolean opening;
  /** Commands that arrive together read the clock once. */
  private OptionalLong arrival = OptionalLong.empty();

  public OwnSession(
      NodeContext context, AppliedSessions sessions, PendingSessions openings, Intake intake) {
    Settings settings = context.settings();
    this.context = context;
    this.sessions = sessions;
    this.openings = openings;
    this.intake = intake;
    this.commands = new PendingCommands(() -> number, 1, intake);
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

  public void add(byte[] command, Consumer<Outcome> then) {
    commands.add(unnumbered(command, then, isAdmitted(then)));
    openIfNeeded();
  }

  /** Takes a command with a {@link Fence}. */
  public void addFenced(BooleanSupplier lasts, byte[] command, Consumer<Outcome> then) {
    Fence fence = new Fence(lasts, intake.level(), intake.forwarder());
    fence.rejection().ifPresentOrElse(then, () -> {
      commands.add(unnumbered(command,
          outcome -> then.accept(TooLarge.explained(outcome, Fence.ENDED)), isAdmitted(then))
          .by(fence));
      openIfNeeded();
    });
  }

  private static boolean isAdmitted(Consumer<Outcome> then) {
    return then instanceof Admission.Caller caller && caller.isAdmitted();
  }

  private Pending unnumbered(byte[] command, Consumer<Outcome> then, boolean isAdmitted) {
    arrival = arrival.isPresent() ? arrival : OptionalLong.of(context.clock().nanos());
    Deadline deadline = TimedCaller.deadline(then, arrival.getAsLong(), requestTimeoutNanos);
    Pending pending = new Pending(0, 0, command, deadline, new Waiter(then, intake));
    return isAdmitted ? pending : intake.admission().of(pending, command);
  }

  private void openIfNeeded() {
    if (number == NO_SESSION && commands.hasUnsent() && !opening) {
      opening = true;
      long deadline = context.clock().nanos() + requestTimeoutNanos;
      openings.open(context.random().nextLong(), deadline, opened -> {
        opening = false;
        number = opened;
        openIfNeeded(); // after a time-out there is no session yet
      });
    }
  }

  /** After a turn. */
  public void timeHasPassed() {
    arrival = OptionalLong.empty();
  }

  /** Its commands, if some are unsent and have an open session. Otherwise it may request one. */
  public Optional<PendingCommands> readyToSend() {
    if (!commands.hasUnsent()) {
      return Optional.empty();
    }
    if (number != NO_SESSION
        && sessions.now().filter(table -> table.get(number) == null).isPresent()) {
      expired(number);
    }
    openIfNeeded();
    return number == NO_SESSION ? Optional.empty() : Optional.of(commands);
  }

  public void sendAgain() {
    commands.rewind();
    readyToSend().ifPresent(PendingCommands::sendPending);
  }

  public void keepAlive(KeepAlive entries) {
    entries.keep(number);
  }

  public void expireDeadlines(long now) {
    commands.expireDeadlines(now);
  }

  /** Returns whether one of the commands was waiting here. */
  public boolean answered(long session, long sequence, List<Outcome> outcomes) {
    return session == number && commands.answered(sequence, outcomes);
  }

  /** The table comes from a snapshot now. */
  public void restored() {
    sessions.now().map(table -> table.get(number)).ifPresent(commands::restored);
  }

  public void expired(long session) {
    if (session == number) {
      number = NO_SESSION;
      commands.expired(sessions.notAppliedFrom(session).orElse(Long.MAX_VALUE));
    }
  }

  /** Whether a caller waits for a command. */
  public boolean isAwaited() {
    return commands.isAwaited();
  }

  /** The node stops, so a command that has not entered the log never will. */
  public void rejectUnsent() {
    commands.rejectUnsent();
  }

  public long waitingBytes() {
    return commands.bytes();
  }

  public int waiting() {
    return commands.size();
  }

  private record Waiter(Consumer<Outcome> then, Intake intake) implements PendingCommands.Waiter {
    @Override
    public void answered(long sequence, Outcome outcome) {
      then.accept(outcome);
    }

    @Override
    public void expired(long sequence) {
      then.accept(new Outcome.Indeterminate("the session expired before an answer came"));
    }

    @Override
    public void timedOut(long sequence, boolean sent) {
      then.accept(!sent ? intake.rejection() : new Outcome.Indeterminate(
          intake.throttle().cause().orElse("no quorum answered in time")));
    }
  }
}
