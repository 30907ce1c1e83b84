package io.synod.testkit.simulator.run;

import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;

/**
 * What a run tests: nodes, hosts or atomic registers, with their workload, their oracles and their
 * budget of losses. {@link SimulationRun} calls the methods in this order.
 */
public interface Subject {
  /**
   * What the driver needs of every subject.
   *
   * @param name of its variants
   * @param size the number of its nodes or hosts
   */
  record Setup(String name, int size, SimulationOptions options, EventSimulator simulator,
      FaultScheduler faults, Findings findings) {}

  /** What it has done, for the report. */
  record Work(long commands, long elections, long reconfigurations) {}

  Setup setup();

  /** Starts the machines. */
  void boot();

  /** Starts the clients and the operator. The faults have been planned. */
  void begin();

  /** The machines are healed. Ends the subject's own faults and changes. */
  void faultsEnded();

  /**
   * Runs until all requests are answered and all replicas agree, which returns true, or until the
   * first violation or loss of data. Called again after each phase.
   */
  boolean converge();

  /** Each of them begins when the subject has converged. */
  List<Phase> phases();

  /** The checks at the end of a run that has converged. */
  void check();

  Work work();
}
