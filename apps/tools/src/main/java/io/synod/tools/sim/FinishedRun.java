package io.synod.tools.sim;

import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import java.lang.management.ManagementFactory;

/** A run that has ended, with the processor time that it used. */
record FinishedRun(Simulation simulation, SimulationReport report, double cpuSeconds) {
  /** Runs the simulation on the calling thread. */
  static FinishedRun running(Simulation simulation) {
    long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    SimulationReport report = simulation.run();
    long ended = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    return new FinishedRun(simulation, report, (ended - began) / 1e9);
  }
}
