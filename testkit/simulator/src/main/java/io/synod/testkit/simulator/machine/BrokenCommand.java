package io.synod.testkit.simulator.machine;

import io.synod.api.model.NodeId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.testkit.oracle.ViolationReporter;

/**
 * The exception of every replica's state machine at a command that the operator must have skipped.
 */
public final class BrokenCommand extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  BrokenCommand() {
    super("a command that no replica can apply");
  }

  /** Submits such a command within a turn of that replica. It must never take effect. */
  public static void submit(ReplicatedStateMachine replica, NodeId at, ViolationReporter reporter) {
    replica.submit(CheckedStateMachine.broken(), outcome -> {
      if (outcome instanceof Outcome.Applied) {
        reporter.violated("SkippedHasNoEffect",
            "no replica can apply a certain command", at + " was told that it was applied");
      }
    });
  }
}
