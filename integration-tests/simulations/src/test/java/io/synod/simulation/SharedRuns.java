package io.synod.simulation;

import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Short runs of each variant under all faults. Several tests check them; a JVM runs each once. */
enum SharedRuns {
  IN_HEAP, ON_DISK;

  private static final Map<String, SimulationReport> REPORTS = new ConcurrentHashMap<>();

  static Stream<String> variants() {
    return Stream.concat(Variants.names().stream(), Stream.of(Variants.ABD));
  }

  /** A seed draws the faults and the settings, so each variant has its own hundred. */
  static long firstSeed(String variant) {
    return 100L * variants().toList().indexOf(variant) + 1;
  }

  Simulation simulation(String variant) {
    Simulation run = Simulation.of(new Variants().named(variant))
        .seed(Long.getLong("seed", firstSeed(variant) + (this == ON_DISK ? 60 : 50)));
    return this == ON_DISK ? run.stateOnDisk(true).seconds(5) : run.nodes(3).seconds(3).load(2, 50);
  }

  SimulationReport report(String variant) {
    return REPORTS.computeIfAbsent(this + variant, key -> simulation(variant).run());
  }
}
