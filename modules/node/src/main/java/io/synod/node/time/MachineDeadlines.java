package io.synod.node.time;

import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.UserCode;
import java.time.Duration;

/** Asks the state machine for its next deadline, and outlasts its failures. Loop thread only. */
final class MachineDeadlines {
  static final long NONE = Long.MAX_VALUE;

  private static final Duration RETRY = Duration.ofSeconds(5);

  private final NodeContext context;
  private final StateMachine machine;
  private boolean failed;
  private long failedNanos;

  MachineDeadlines(NodeContext context, StateMachine machine) {
    this.context = context;
    this.machine = machine;
  }

  /** The first deadline that a log with this time has not reached, or {@link #NONE}. */
  long after(long logMillis) {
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
