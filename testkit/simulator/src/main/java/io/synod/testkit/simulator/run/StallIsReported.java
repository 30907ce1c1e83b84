package io.synod.testkit.simulator.run;

import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.LocalSubmitter;
import io.synod.testkit.simulator.world.EventSimulator;

/**
 * A node at which commands wait without progress reports a problem, whatever the cause is. Checked
 * during the whole run, by the node's own clock, and not while the node is paused.
 */
final class StallIsReported {
  /** Longer than an election, and shorter than the time-out of a request. */
  static final int SECONDS = 8;

  private final EventSimulator simulator;
  private final ViolationReporter reporter;
  private final SimulatedNode node;
  private final LocalSubmitter submitter;
  private int run;
  private long applied;
  private int stalled;

  StallIsReported(
      EventSimulator simulator, ViolationReporter reporter, SimulatedNode node,
      LocalSubmitter submitter) {
    this.simulator = simulator;
    this.reporter = reporter;
    this.node = node;
    this.submitter = submitter;
  }

  /** Checks now and once a second. */
  void watch() {
    simulator.after(node.clock().worldDelay(EventSimulator.SECOND), this::watch);
    if (!node.up() || node.busy()) {
      return;
    }
    boolean waits = run == node.starts() && applied == node.applied() && !submitter.satisfied();
    stalled = waits ? stalled + 1 : 0;
    run = node.starts();
    applied = node.applied();
    if (stalled < SECONDS || node.process().problem().isPresent()) {
      return;
    }
    if (!servesClients()) {
      reporter.exempted(Exemption.STALL_WITHOUT_REPLICA);
    } else {
      reporter.violated("StallIsReported",
          "commands wait at " + node.id() + ", which has applied nothing for " + stalled + " s",
          "its status shows no problem");
    }
  }

  private boolean servesClients() {
    return node.eras().configurations().get(node.eras().active()).learners().contains(node.id());
  }
}
