package io.synod.testkit.simulator;

import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.run.ProgramRun;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An application with clients that have a protocol of their own, such as a library. It runs beside
 * the usual clients, on nodes or on hosts. No group that has served is deleted meanwhile.
 */
public interface SimulatedProgram {
  /** The requests of the usual clients, and the model. */
  Application application();

  /** The release with which that replica starts now. */
  Application release(String group, NodeRun run);

  /** Plans its first events. */
  void start(ProgramRun run);

  /** All faults have ended: it begins no new work. */
  void finish();

  /** What it still waits for after {@link #finish}. Once this is empty, it must fall silent. */
  Optional<String> waiting();

  /** That simulation with a new program in each of its runs. */
  static Simulation in(Simulation simulation, Supplier<SimulatedProgram> programs) {
    return simulation.with(options -> options.program = Optional.of(programs));
  }

  /** That simulation with or without an operator who sets goals for the members. */
  static Simulation withGoals(Simulation simulation, boolean wanted) {
    return simulation.with(options -> options.goals = wanted);
  }

  /** That simulation with or without a consumer of each log, wherever the state is kept. */
  static Simulation withConsumer(Simulation simulation, boolean wanted) {
    return simulation.with(options -> options.consumer = Optional.of(wanted));
  }
}
