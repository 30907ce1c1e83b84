package io.synod.testkit.simulator.run;

import io.synod.api.model.Era;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.function.Supplier;

/** Nothing fails, and nobody asks for anything. No member may raise an alarm, or lose its vote. */
record HealthyPhase(RunParts run, Supplier<List<SimulatedNode>> members) {
  /** Longer than each threshold of the failure detector that concerns a replica. */
  private static final long WATCHED = FailureDetector.GONE_NANOS + 2 * EventSimulator.SECOND;
  private static final long STEP = 130 * EventSimulator.MILLI;

  void watch() {
    EventSimulator simulator = run.simulator();
    simulator.runUntil(simulator.now() + Durations.ELECTION);
    Era era = run.eras().activeEra();
    long end = simulator.now() + WATCHED;
    while (simulator.now() < end && simulator.violations().isEmpty()) {
      simulator.runUntil(simulator.now() + STEP);
      members.get().forEach(node -> node.process().problem()
          .ifPresent(problem -> violated(node.id() + " reports " + problem)));
      if (!run.eras().activeEra().equals(era)) {
        violated("the members change to " + run.eras().active());
      }
    }
  }

  private void violated(String what) {
    run.reporter().violated("NoFalseAlarm", "no fault has happened", what);
  }
}
