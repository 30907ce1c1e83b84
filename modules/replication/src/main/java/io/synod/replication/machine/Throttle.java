package io.synod.replication.machine;

import io.synod.api.model.Invariant;
import io.synod.api.plugin.NodeContext;
import io.synod.replication.limits.ReplicationSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the commands of this node's callers that are in the log and not applied here. The others
 * wait outside, where a time-out is still a rejection. Loop thread only.
 *
 * <p>Each replica may have its equal share of one second of work in the log, and adds nothing while
 * its state machine lags. A burst reaches that share by {@link SlowStart}. A command that would
 * probably not be applied before its caller stops waiting does not enter the log.
 *
 * <p>A new or returning member is no faster than the others, so it would never catch up under full
 * load. While it works off its backlog, the leader lets commands use only half of the state
 * machine's time.
 */
public final class Throttle {
  /** The work that all replicas together may have in the log. */
  private static final long BACKLOG_NANOS = Duration.ofSeconds(1).toNanos();
  /** A log with little memory still needs full batches. */
  private static final long LEAST_BYTES = 1 << 20;
  /** A command needs this multiple of its expected time, or it is not begun. */
  private static final int RESERVE = 3;
  /** The time that a command needs for its decision, on top of the {@link #RESERVE}. */
  private static final long DECISION_NANOS = Duration.ofMillis(500).toNanos();

  private final NodeContext context;
  private final MachineCalls calls;
  private final IntSupplier replicas;
  private final LongSupplier backlogBytes;
  private final long maxCommand;
  private final CommandCost cost = new CommandCost();
  private final SlowStart start;
  /** What has entered the log, and is neither answered nor dropped. */
  private long commands;
  private long bytes;
  /** When the state machine will have made the pause that {@link #oweRest} asks for. */
  private long restsUntil;
  private OptionalLong closesAt = OptionalLong.empty();
  private Review last = new Review(0, 0, 0, 0, 0, Load.LIGHT);

  /**
   * What holds for the commands of one turn.
   *
   * @param commands how many may be in the log
   * @param bytes their greatest total size
   * @param waitNanos for how long a new command will wait in the log
   * @param costNanos for how long it will then run
   */
  private record Review(
      long now, long commands, long bytes, long waitNanos, long costNanos, Load load) {}

  private enum Load {
    LIGHT,
    /** The state machine is what limits the commands. */
    FULL,
    /**
     * The state machine may hang, or catch up in a moment, so there is no telling when a command
     * would run.
     */
    LAGGING
  }

  public Throttle(NodeContext context, MachineCalls calls, IntSupplier replicas,
      LongSupplier backlogBytes) {
    this.context = context;
    this.calls = calls;
    this.replicas = replicas;
    this.backlogBytes = backlogBytes;
    this.maxCommand = context.settings().get(ReplicationSettings.MAX_COMMAND);
    this.start = new SlowStart(context.clock().nanos());
    this.restsUntil = context.clock().nanos();
  }

  /** The state machine has needed {@code nanos} for {@code count} commands, of any node. */
  public void applied(long count, long nanos) {
    cost.add(count, nanos);
  }

  /**
   * The state machine has just worked for {@code nanos}, and must pause for as long, so that a
   * member can catch up.
   */
  public void oweRest(long nanos) {
    long now = context.clock().nanos();
    restsUntil = now + Math.max(restsUntil - now, -nanos) + 2 * nanos;
  }

  /**
   * Whether no command may enter the log, also none of another node. Short pauses are collected
   * first.
   */
  public boolean rests() {
    return restsUntil - context.clock().nanos() >= MachineReports.NOTABLE_NANOS;
  }

  /**
   * This node waits for its commands only until the clock shows {@code nanos}. Later calls change
   * nothing.
   */
  public void closeAt(long nanos) {
    closesAt = OptionalLong.of(closesAt.orElse(nanos));
  }

  public boolean isClosing() {
    return closesAt.isPresent();
  }

  /** Computes the limits that {@link #room} and {@link #isTooLate} use, once for many commands. */
  public void review() {
    long now = context.clock().nanos();
    long lag = calls.lagNanos();
    start.shrinkIfDue(now, commands);
    Load load = load(lag);
    long most = load == Load.LAGGING || rests() ? 0 : Math.min(start.window(), share());
    last = new Review(
        now, most, mostBytes(), lag + (long) (commands * cost.nanos()), (long) cost.nanos(), load);
  }

  private Load load(long lag) {
    if (lag >= MachineReports.LAG_NANOS) {
      return Load.LAGGING;
    }
    boolean usesHalfOfShare = 2 * Math.max(1, start.peak()) >= share();
    return lag >= MachineReports.NOTABLE_NANOS || usesHalfOfShare ? Load.FULL : Load.LIGHT;
  }

  /** This replica's part of the backlog, in commands. */
  private long share() {
    return Math.max(1, (long) (BACKLOG_NANOS / cost.nanos() / Math.max(1, replicas.getAsInt())));
  }

  private long mostBytes() {
    return Math.max(LEAST_BYTES, backlogBytes.getAsLong());
  }

  /** How many more commands may enter the log, unless they are large. */
  public long room() {
    return bytes < last.bytes() ? last.commands() - commands : 0;
  }

  /** The largest backlog of the quickest replica, if all have the same memory. */
  public long mostBytesOfAll() {
    return replicas.getAsInt() * (mostBytes() + maxCommand);
  }

  /**
   * Whether the state machine would probably reach a new command only when its caller has gone. The
   * reserve takes at most half of the caller's time, so an idle machine takes each fresh command.
   */
  public boolean isTooLate(Deadline deadline, long nanosUntilCallerCloses) {
    if (!isFull()) {
      return false;
    }
    long needed = Math.min(DECISION_NANOS + RESERVE * (last.waitNanos() + last.costNanos()),
        Math.max((deadline.end() - deadline.since()) / 2, 2 * last.waitNanos()));
    return deadline.end() - last.now() < needed || !endsWithin(nanosUntilCallerCloses);
  }

  /** Whether the state machine is what limits the commands, so that their order matters. */
  public boolean isFull() {
    return last.load() == Load.FULL;
  }

  /** Whether this node closes before it would probably have the outcome of a new command. */
  public boolean isClosed() {
    return isClosing() && !endsWithin(closesAt.getAsLong() - last.now());
  }

  private boolean endsWithin(long nanos) {
    return DECISION_NANOS + 2 * last.waitNanos() + last.costNanos() <= nanos;
  }

  /**
   * Whether requests wait here only for their turn, and would do so at any replica.
   *
   * @param peerKeepsUp whether another replica has no notable backlog
   */
  public boolean isWorkingOff(BooleanSupplier peerKeepsUp) {
    long lag = calls.lagNanos();
    return lag > 0 && load(lag) == Load.FULL
        && (lag < MachineReports.NOTABLE_NANOS || !peerKeepsUp.getAsBoolean());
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
    long lag = calls.lagNanos();
    if (lag >= MachineReports.NOTABLE_NANOS) {
      return Optional.of(calls.describeLag());
    }
    return load(lag) == Load.LIGHT ? Optional.empty()
        : Optional.of("the state machine of this node applies only "
            + Math.round(Duration.ofSeconds(1).toNanos() / cost.nanos()) + " commands a second");
  }
}
