package io.synod.testkit.contracts;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.Settings;
import io.synod.election.omega.OmegaPlugin;

/** Simulated processes that run the default election. */
final class Omega {
  private Omega() {}

  static SimulatedElections of(Configuration configuration, long seed, Settings settings) {
    return new SimulatedElections(new OmegaPlugin(), settings, configuration, seed);
  }

  static SimulatedElections of(int size, long seed, Settings settings) {
    return of(SimulatedElections.initialConfiguration(size), seed, settings);
  }

  static SimulatedElections of(int size) {
    return of(size, 7, Settings.DEFAULTS);
  }

  /** Started, with enough time to agree on a leader. */
  static SimulatedElections running(int size) {
    SimulatedElections world = of(size);
    world.startAll();
    world.run(500);
    return world;
  }
}
