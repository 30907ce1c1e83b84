package io.synod.node.time;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.UserCode;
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
  private final StateMachine machine;
  private final LogClock clock;
  private final LongSupplier deliveredMillis;
  private boolean failed;
  private long failedNanos;

  MachineDeadlines(NodeContext context, TotalOrderBroadcast broadcast, StateMachine machine,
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
    return clock.running()
        ? next() <= clock.read(context.clock().nanos()) - OVERDUE_MILLIS : next() != NONE;
  }

  /** About when the next deadline passes, from now on. */
  OptionalLong nanosUntilNext(long nowMillis) {
    long due = next();
    return due == NONE ? OptionalLong.empty()
        : OptionalLong.of(TimeUnit.MILLISECONDS.toNanos(Math.max(0, due - nowMillis)));
  }

  /** The first deadline that the delivered log has not reached, or {@link #NONE}. */
  private long next() {
    long logMillis = deliveredMillis.getAsLong();
    long now = context.clock().nanos();
    if (failed && now - failedNanos < RETRY.toNanos()) {
      return NONE;
    }
    try {
      long due = machine.nextDeadlineMillis(logMillis).orElse(NONE);
      failed = false;
      return due > logMillis ? due : NONE;
    } catch (Throwable thrown) { // user code may throw anything
      if (!failed) {
        context.log().warn(UserCode.threw("nextDeadlineMillis() of the state machine", thrown)
            + ": deadlines pass only when commands are applied. The node asks again every "
            + RETRY.toSeconds() + " s");
      }
      failed = true;
      failedNanos = now;
      return NONE;
    }
  }
}
