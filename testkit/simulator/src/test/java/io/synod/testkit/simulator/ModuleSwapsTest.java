package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that draw their register and their consensus at each start. */
@Tag("simulation")
class ModuleSwapsTest {
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos"})
  void leadersWithDifferentModulesKeepSafetyAndProgressWhileMembersChange(String name) {
    Variant variant = new Variants().named(name);
    boolean swapped = false;
    for (long seed = 1; seed <= 20 && !swapped; seed++) {
      SimulationReport report = Simulation.of(ModuleSwaps.in(variant, seed)).seed(seed).nodes(3)
          .reconfigure(true).seconds(5).load(2, 60).run();
      assertThat(report.firstViolation()).as(report.toString()).isEmpty();
      swapped = report.features().contains("swaps") && report.reconfigurations() > 0;
    }
    assertThat(swapped).isTrue();
  }
}
