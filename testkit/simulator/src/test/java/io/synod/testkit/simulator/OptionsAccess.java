package io.synod.testkit.simulator;

/** Lets the tests of other packages build a run from its parts. */
public final class OptionsAccess {
  private OptionsAccess() {}

  public static SimulationOptions of(Simulation simulation) {
    return simulation.options();
  }
}
