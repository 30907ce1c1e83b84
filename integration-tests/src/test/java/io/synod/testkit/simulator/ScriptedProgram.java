package io.synod.testkit.simulator;

import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.run.ProgramRun;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a test plan events in the run of a program, and watch its clients. */
public record ScriptedProgram(SimulatedProgram inner, Consumer<ProgramRun> script)
    implements SimulatedProgram {
  /** Calls the script before the program of that simulation starts. */
  public static Simulation in(Simulation simulation, Consumer<ProgramRun> script) {
    return SimulatedProgram.in(simulation,
        () -> new ScriptedProgram(simulation.options().newProgram().orElseThrow(), script));
  }

  @Override
  public Application application() {
    return inner.application();
  }

  @Override
  public Application release(String group, NodeRun run) {
    return inner.release(group, run);
  }

  @Override
  public void start(ProgramRun run) {
    script.accept(run);
    inner.start(run);
  }

  @Override
  public void finish() {
    inner.finish();
  }

  @Override
  public Optional<String> waiting() {
    return inner.waiting();
  }
}
