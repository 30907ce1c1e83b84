package io.synod.testkit.simulator.run;

import io.synod.testkit.oracle.machine.DeadlinesKept;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.LocalSubmitter;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Lets a healthy cluster rest: for some seconds with all its timers, and then for an
 * {@link IdlePeriod}, in which it may also be switched off. Afterwards deadlines must pass although
 * nobody writes, and then all writes must succeed in the sessions that they had.
 */
final class IdlePhase {
  /** Longer than the short session timeouts of {@code SeededSettings.forIdleTime}. */
  private static final long AWAKE = 3 * EventSimulator.SECOND;
  private static final long SETTLING = 100 * EventSimulator.MILLI;
  private static final long MAX = 60 * EventSimulator.SECOND;
  private static final long LOOK = 10 * EventSimulator.MILLI;

  private final RunParts run;
  private final EventSimulator simulator;
  private final Workload workload;
  private final DeadlinesKept deadlines;
  private final SeededRandom random;

  IdlePhase(RunParts run, DeadlinesKept deadlines) {
    this.run = run;
    this.simulator = run.simulator();
    this.workload = run.workload();
    this.deadlines = deadlines;
    this.random = simulator.stream("idle periods");
  }

  /** Called when all requests are answered. */
  void run() {
    run.faults().happened(FaultKind.IDLE);
    simulator.runUntil(simulator.now() + AWAKE);
    writeEverywhere(); // opens the sessions, and leaves a deadline behind
    long expired = workload.expiredSessions();
    boolean off = run.faults().budget().stable() && random.nextInt(3) == 0;
    if (off) {
      run.nodes().forEach(run.faults()::keepDown);
    }
    IdlePeriod.pass(simulator, run.nodes(), random, SETTLING + run.passives().timeLimit());
    if (off) {
      run.heal();
    }
    require("Liveness", () -> !deadlines.awaitsDeadline(),
        "the log has not reached a deadline from before");
    writeEverywhere();
    if (!off && workload.expiredSessions() > expired) {
      violated("WritesAfterRest", "the session of a connected client has expired");
    }
  }

  /** One after the other, because the first write may end the sessions of the others. */
  private void writeEverywhere() {
    for (SimulatedNode node : List.copyOf(run.reconfigurer().members())) {
      LocalSubmitter program = workload.submitter(node.index());
      long unknown = program.unknown();
      program.submitNow();
      require("Liveness", () -> !node.busy() && program.satisfied(),
          "a command at " + node.id() + " has no answer");
      if (program.unknown() > unknown) {
        violated("WritesAfterRest", "the outcome of a command at " + node.id() + " is unknown");
      }
    }
    workload.finish();
    require("Liveness", workload::satisfied, "a client has no answer");
  }

  private void require(String property, BooleanSupplier done, String otherwise) {
    long end = simulator.now() + MAX;
    while (goesOn() && !done.getAsBoolean()) {
      if (simulator.now() >= end) {
        violated(property, "for " + MAX / EventSimulator.SECOND + " s " + otherwise);
      }
      simulator.runUntil(simulator.now() + LOOK);
    }
  }

  private boolean goesOn() {
    return simulator.violations().isEmpty() && !simulator.dataLost();
  }

  private void violated(String property, String fact) {
    if (goesOn()) {
      run.reporter().violated(property, "all faults have ended, and the cluster was idle", fact);
    }
  }
}
