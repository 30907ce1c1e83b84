package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class StateOnDiskSimulationTest {
  @ParameterizedTest
  @MethodSource("io.synod.testkit.simulator.Variants#names")
  void filesAndConsumersOutlastAllFaultsAndARunCanBeRepeated(String variant) {
    Simulation simulation = Simulation.of(new Variants().named(variant)).stateOnDisk(true);
    for (int seed = 1; seed <= 3; seed++) {
      Simulation one = simulation.seed(seed).seconds(5);
      SimulationReport report = one.run();
      assertThat(report.violations()).as("%s", report).isEmpty();
      if (seed == 1) {
        assertThat(one.run().traceHash()).isEqualTo(report.traceHash());
      }
    }
  }
}
