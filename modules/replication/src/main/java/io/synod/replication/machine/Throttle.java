package io.synod.replication.machine;

import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the commands of this node's callers that are in the log and not applied here. The others
 * wait outside, where a time-out is still a rejection. Each node does this for its own callers, so
 * the backlog of all stays below {@link #BACKLOG_NANOS}. Loop thread only.
 *
 * <p>The limit is what the state machine applies in this node's part of that time. Earlier commands
 * may have been cheaper than the next ones, so it also grows only as fast as answers come.
 */
public final class Throttle {
  private static final long BACKLOG_NANOS = Duration.ofSeconds(1).toNanos();
  /** The cost of a command is an average over about this time in the state machine. */
  private static final double MEMORY_NANOS = Duration.ofMillis(100).toNanos();
  private static final int FIRST_WINDOW = 32;
  /** A log with little memory still needs full batches. */
  private static final long LEAST_BYTES = 1 << 20;
  /** Each answer lets so many further commands in. */
  private static final int GROWTH = 3;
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
  private double recentNanos;
  private double recentCommands;
  private long window = FIRST_WINDOW;
  private long outstanding;
  private long outstandingBytes;
  private long mostOutstanding;
  private long shrunkNanos;
  /** The results of the last {@link #review}. */
  private long limit;
  private long byteLimit;
  private long earliestDeadline;

  public Throttle(NodeContext context, MachineCalls calls, IntSupplier replicas,
      LongSupplier backlogBytes) {
    this.context = context;
    this.calls = calls;
    this.replicas = replicas;
    this.backlogBytes = backlogBytes;
    this.maxCommand = context.settings().get(ReplicationSettings.MAX_COMMAND);
    this.timeoutNanos = context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    this.shrunkNanos = context.clock().nanos();
  }

  /** The state machine has needed that time for so many commands, of any node. */
  public void applied(long commands, long nanos) {
    if (commands > 0) {
      double kept = Math.max(0, 1 - nanos / MEMORY_NANOS);
      recentNanos = kept * recentNanos + nanos;
      recentCommands = kept * recentCommands + commands;
    }
  }

  private double commandNanos() {
    return recentCommands == 0 ? 0 : recentNanos / recentCommands;
  }

  private long fitting() {
    return Math.max(1, (long) (BACKLOG_NANOS / commandNanos() / Math.max(1, replicas.getAsInt())));
  }

  /** Called before {@link #room} and {@link #isTooLate}, once for many commands. */
  public void review() {
    long now = context.clock().nanos();
    long lag = calls.lagNanos();
    if (now - shrunkNanos >= Durations.SELDOM) {
      window = Math.max(FIRST_WINDOW, Math.min(window, (GROWTH + 1) * mostOutstanding));
      mostOutstanding = outstanding;
      shrunkNanos = now;
    }
    limit = lag >= MachineReports.LAG_NANOS ? 0 : Math.min(window, fitting());
    byteLimit = mostBytes();
    earliestDeadline = now + Math.min(timeoutNanos / 2,
        DECISION_NANOS + (long) (RESERVE * (lag + (outstanding + 1) * commandNanos())));
  }

  /** How many more commands may enter the log, unless they are large. */
  public long room() {
    return outstandingBytes < byteLimit ? limit - outstanding : 0;
  }

  private long mostBytes() {
    return Math.max(LEAST_BYTES, backlogBytes.getAsLong());
  }

  /** The largest backlog of the quickest replica, if all have the same memory. */
  public long mostBytesOfAll() {
    return replicas.getAsInt() * (mostBytes() + maxCommand);
  }

  /** Whether the state machine would probably reach a new command only after that deadline. */
  public boolean isTooLate(long deadlineNanos) {
    return deadlineNanos - earliestDeadline < 0 && cause().isPresent();
  }

  public void entered(int bytes) {
    outstandingBytes += bytes;
    mostOutstanding = Math.max(mostOutstanding, ++outstanding);
  }

  public void answered(int bytes) {
    window = Math.min(window + GROWTH, Math.max(window, (GROWTH + 1) * mostOutstanding));
    dropped(bytes);
  }

  /** Nobody waits for a command that has entered. */
  public void dropped(int bytes) {
    outstandingBytes -= bytes;
    outstanding--;
  }

  /** Why requests are late, if the state machine of this node is the cause. */
  public Optional<String> cause() {
    if (calls.lagNanos() >= MachineReports.NOTABLE_NANOS) {
      return Optional.of(calls.describeLag());
    }
    return fitting() > 2 * Math.max(1, mostOutstanding) ? Optional.empty()
        : Optional.of("the state machine of this node applies only "
            + Math.round(Duration.ofSeconds(1).toNanos() / commandNanos()) + " commands a second");
  }
}
