package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.tools.bank.BankProgram;
import io.synod.tools.bank.Flaw;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CacheSimulationTest {
  /** With all faults, a cluster serves too seldom for caches to fill. */
  private static final Set<FaultKind> MILD = EnumSet.of(FaultKind.CRASH, FaultKind.CRASH_ALL,
      FaultKind.PAUSE, FaultKind.CLOCK_DRIFT, FaultKind.CLOCK_SET);

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos", "disk-paxos"})
  void noCachedReadIsStaleUnderFaultsAndChangesOfMembers(String variant) {
    Simulation run = BankProgram.in(Simulation.of(new Variants().named(variant)),
        Set.of(BankProgram.Use.CACHES), Flaw.NONE).seconds(8).load(1, 100);

    assertThat(Stream.of(run, run.seed(2).faults(MILD), run.seed(3).faults(MILD).reconfigure(true))
        .map(Simulation::run)).allMatch(report -> report.violations().isEmpty())
        .anyMatch(report -> report.features().contains("caches"));
  }
}
