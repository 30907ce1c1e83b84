package io.synod.testkit.simulator.run;

import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.world.EventSimulator;

/** The driver of every run: injects faults, ends them, lets the subject converge, and checks it. */
public final class SimulationRun {
  private final Subject subject;
  private final Subject.Setup setup;
  private final EventSimulator simulator;
  private final FaultScheduler faults;

  public SimulationRun(Subject subject) {
    this.subject = subject;
    this.setup = subject.setup();
    this.simulator = setup.simulator();
    this.faults = setup.faults();
  }

  /** Runs to the end or to the first violation. */
  public SimulationReport run() {
    long began = System.nanoTime();
    simulator.observer().began(setup.name(), setup.options().seed());
    simulator.checkOnly(setup.options().checked());
    subject.boot();
    faults.start();
    subject.begin();
    simulator.runUntil((long) (setup.options().seconds() * EventSimulator.SECOND));
    if (simulator.violations().isEmpty()) {
      faults.heal();
      subject.faultsEnded();
      if (converges() && passesPhases()) {
        subject.check();
      }
    }
    return report((System.nanoTime() - began) / 1e9);
  }

  private boolean passesPhases() {
    for (Phase phase : subject.phases()) {
      if (phase.run() && !converges()) {
        return false;
      }
    }
    return true;
  }

  private boolean converges() {
    return simulator.violations().isEmpty() && subject.converge();
  }

  private SimulationReport report(double wallSeconds) {
    Subject.Work work = subject.work();
    return new SimulationReport(
        setup.name(), setup.options().seed(), setup.size(), faults.on(), faults.counts(),
        simulator.violations(), simulator.seconds(), wallSeconds, work.commands(), faults.crashes(),
        faults.partitions(), work.elections(), work.reconfigurations(), simulator.events(),
        simulator.traceHash(), faults.injected(), setup.findings().exemptions(),
        faults.impossible(), setup.findings().features(), setup.options().checked());
  }
}
