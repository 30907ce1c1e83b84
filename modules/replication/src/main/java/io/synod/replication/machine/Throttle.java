package io.synod.replication.machine;

import io.synod.api.model.Invariant;
import io.synod.api.plugin.NodeContext;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the commands of this node's callers that are in the log and not applied here. The others
 * wait outside, where a time-out is still a rejection. Loop thread only.
 *
 * <p>Each replica may have its equal share of one second of work in the log, and adds nothing while
 * its state machine lags. A burst reaches that share by {@link SlowStart}. A command that would
 * probably time out in the log does not enter it.
 */
public final class Throttle {
  /** The work that all replicas together may have in the log. */
  private static final long BACKLOG_NANOS = Duration.ofSeconds(1).toNanos();
  /** A log with little memory still needs full batches. */
  private static final long LEAST_BYTES = 1 << 20;
  /** A command needs this multiple of its expected time, or it is not begun. */
  private static final int RESERVE = 3;
  /** And this time for its decision. */
  private static final long DECISION_NANOS = Duration.ofMillis(500).toNanos();

  private final NodeContext context;
  private final MachineCalls calls;
  private final IntSupplier replicas;
  private final LongSupplier backlogBytes;
  private final long maxCommand;
  private final long timeoutNanos;
  private final CommandCost cost = new CommandCost();
  private final SlowStart start;
  /** What has entered the log, and is neither answered nor dropped. */
  private long commands;
  private long bytes;
  private Limits limits = new Limits(0, 0, 0);

  /** The result of a {@link #review}. */
  private record Limits(long commands, long bytes, long earliestDeadline) {}

  public Throttle(NodeContext context, MachineCalls calls, IntSupplier replicas,
      LongSupplier backlogBytes) {
    this.context = context;
    this.calls = calls;
    this.replicas = replicas;
    this.backlogBytes = backlogBytes;
    this.maxCommand = context.settings().get(ReplicationSettings.MAX_COMMAND);
    this.timeoutNanos = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    this.start = new SlowStart(context.clock().nanos());
  }

  /** The state machine has needed that time for so many commands, of any node. */
  public void applied(long count, long nanos) {
    cost.add(count, nanos);
  }

  /** Called before {@link #room} and {@link #isTooLate}, once for many commands. */
  public void review() {
    long now = context.clock().nanos();
    long lag = calls.lagNanos();
    start.shrinkIfDue(now, commands);
    long most = lag >= MachineReports.LAG_NANOS ? 0 : Math.min(start.window(), share());
    limits = new Limits(most, mostBytes(), now + Math.min(timeoutNanos / 2, neededNanos(lag)));
  }

  /** This replica's part of the backlog, in commands. */
  private long share() {
    return Math.max(1, (long) (BACKLOG_NANOS / cost.nanos() / Math.max(1, replicas.getAsInt())));
  }

  private long mostBytes() {
    return Math.max(LEAST_BYTES, backlogBytes.getAsLong());
  }

  /** The time that one more command must have left. */
  private long neededNanos(long lag) {
    return DECISION_NANOS + (long) (RESERVE * (lag + (commands + 1) * cost.nanos()));
  }

  /** How many more commands may enter the log, unless they are large. */
  public long room() {
    return bytes < limits.bytes() ? limits.commands() - commands : 0;
  }

  /** The largest backlog of the quickest replica, if all have the same memory. */
  public long mostBytesOfAll() {
    return replicas.getAsInt() * (mostBytes() + maxCommand);
  }

  /** Whether the state machine would probably reach a new command only after that deadline. */
  public boolean isTooLate(long deadlineNanos) {
    return deadlineNanos - limits.earliestDeadline() < 0 && cause().isPresent();
  }

  public void entered(int size) {
    bytes += size;
    start.used(++commands);
  }

  public void answered(int size) {
    start.answered();
    dropped(size);
  }

  /** Nobody waits for a command that has entered. */
  public void dropped(int size) {
    bytes -= size;
    commands--;
    Invariant.atLeast(commands, 0, "commands in the log");
    Invariant.atLeast(bytes, 0, "bytes of commands in the log");
    if (commands == 0 && bytes != 0) {
      throw Invariant.broken("%s commands in the log have %s bytes", commands, bytes);
    }
  }

  /** Why requests are late, if the state machine of this node is the cause. */
  public Optional<String> cause() {
    if (calls.lagNanos() >= MachineReports.NOTABLE_NANOS) {
      return Optional.of(calls.describeLag());
    }
    boolean usesHalfOfShare = 2 * Math.max(1, start.peak()) >= share();
    return !usesHalfOfShare ? Optional.empty()
        : Optional.of("the state machine of this node applies only "
            + Math.round(Duration.ofSeconds(1).toNanos() / cost.nanos()) + " commands a second");
  }
}
