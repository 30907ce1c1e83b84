package io.synod.node.time;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineRunner.Hook;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Writes the time into an idle log when a deadline of the state machine has passed. Outlasts the
 * failures of the state machine.
 */
final class MachineDeadlines {
  private static final long NONE = Long.MAX_VALUE;
  private static final Duration RETRY = Duration.ofSeconds(5);
  /** A leader that runs writes the time sooner after a deadline. */
  private static final long OVERDUE_MILLIS = 250;

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final MachineSide machine;
  private final LogClock clock;
  private final LongSupplier deliveredMillis;
  /** The last answer, and the end of the log for which it was asked; null if there was none. */
  private long due = NONE;
  private InstanceId answeredAfter;
  private boolean isAsking;
  private boolean failed;
  private long failedNanos;

  MachineDeadlines(NodeContext context, TotalOrderBroadcast broadcast, MachineSide machine,
      LogClock clock, LongSupplier deliveredMillis) {
    this.context = context;
    this.broadcast = broadcast;
    this.machine = machine;
    this.clock = clock;
    this.deliveredMillis = deliveredMillis;
  }

  void proposeIfDue(long now) {
    if (broadcast.leading() && next() <= clock.read(now)) {
      broadcast.proposeLogTime();
    }
  }

  /** Whether a deadline has passed, or may have, and the log does not show it. */
  boolean mayBeOverdue() {
    long next = isCurrent() ? next() : deliveredMillis.getAsLong();
    return clock.running()
        ? next <= clock.read(context.clock().nanos()) - OVERDUE_MILLIS : next != NONE;
  }

  /** About when the next deadline passes, from now on. */
  OptionalLong nanosUntilNext(long nowMillis) {
    long next = next();
    return next == NONE ? OptionalLong.empty()
        : OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(Math.max(0, next - nowMillis)));
  }

  /** The first deadline that the delivered log has not reached, or {@link #NONE}. */
  private long next() {
    ask();
    return due > deliveredMillis.getAsLong() ? due : NONE;
  }

  /** Whether the last answer is about all of the delivered log. */
  private boolean isCurrent() {
    ask();
    return !machine.calls().overrides(Hook.NEXT_DEADLINE) || failed
        || machine.handed().equals(answeredAfter);
  }

  boolean isAsking() {
    return isAsking;
  }

  /** Asks the state machine if the log has grown, so that the answer comes with its results. */
  void ask() {
    InstanceId after = machine.handed();
    boolean isDue = failed
        ? context.clock().nanos() - failedNanos >= RETRY.toNanos() : !after.equals(answeredAfter);
    if (isAsking || !isDue || !machine.calls().overrides(Hook.NEXT_DEADLINE)) {
      return;
    }
    isAsking = true;
    long logMillis = deliveredMillis.getAsLong();
    StateMachine user = machine.applier().machine();
    machine.calls().append(Call.of("nextDeadlineMillis()",
        () -> user.nextDeadlineMillis(logMillis).orElse(NONE), answer -> {
          isAsking = false;
          failed = false;
          due = answer;
          answeredAfter = after;
        }).onFailure(this::failed).awaited(!machine.hasBacklog()));
  }

  private void failed(Throwable thrown) {
    if (!failed) {
      context.log().warn(UserCode.threw("nextDeadlineMillis() of the state machine", thrown)
          + ": deadlines pass only when commands are applied. The node asks again every "
          + RETRY.toSeconds() + " s");
    }
    isAsking = false;
    failed = true;
    failedNanos = context.clock().nanos();
    due = NONE;
  }
}
