package io.synod.testkit.simulator;

import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;

/** Clients with a protocol of their own, such as a library, beside the usual ones of a run. */
public interface SimulatedProgram {
  /** Plans events in virtual time. They must send nothing after the seconds of the run. */
  void begin(EventSimulator simulator, List<SimulatedNode> nodes, Workload workload);

  /** That run with this program and its state machine. */
  default Simulation in(Simulation run, Application application) {
    return run.application(application).with(options -> options.program = Optional.of(this));
  }
}
