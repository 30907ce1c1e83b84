package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.fault.FaultGroups;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that Cheap Paxos and Vertical Paxos must survive happen, and the oracles see them. */
@Tag("simulation")
class LastingFaultsTest {
  private static final Variants VARIANTS = new Variants();
  private static final int SEEDS = 40;

  private static Stream<SimulationReport> runs(Simulation simulation, FaultKind kind) {
    return LongStream.rangeClosed(1, SEEDS).mapToObj(
        seed -> simulation.faults(Set.of(kind)).seconds(2).load(1, 200).seed(seed).run());
  }

  private static Stream<Arguments> faults() {
    return Stream.of("cheap-paxos", Variants.WITNESS, "vertical-paxos").flatMap(variant ->
        Stream.concat(FaultGroups.lasting().stream(), Stream.of(
            FaultKind.WIPED_DISK, FaultKind.BIT_FLIP, FaultKind.SECTOR_ERROR, FaultKind.OLD_COPY,
            FaultKind.CLOCK_SET)).map(kind -> Arguments.of(variant, kind)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void theFaultHappensAndIsSurvived(String variant, FaultKind kind) {
    assertThat(runs(Simulation.of(VARIANTS.named(variant)).nodes(3), kind)
        .peek(report -> assertThat(report.violations()).as("%s", report).isEmpty())
        .anyMatch(report -> report.counts().containsKey(kind))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
      "stall-unreported, 3, OUTAGE, StallIsReported",
      "pending-era-kept, 2, STAYS_DOWN, ProgressWithinTolerance",
      "auxiliary-learns, 3, STAYS_DOWN, AuxiliaryStaysSmall"})
  void theOraclesFindTheSabotage(String name, int nodes, FaultKind kind, String property) {
    assertThat(runs(Mutants.named(name).simulation(VARIANTS).nodes(nodes), kind)
        .anyMatch(report -> report.property().equals(property))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {Variants.WITNESS, "vertical-paxos"})
  void someRunsHaveTwoMachines(String variant) {
    Simulation brief = Simulation.of(VARIANTS.named(variant)).faults(Set.of()).seconds(0.01);
    assertThat(LongStream.rangeClosed(1, SEEDS).anyMatch(s -> brief.seed(s).run().nodes() == 2))
        .isTrue();
  }

  /** Only a running node can lose its store. */
  @Test
  void aReportNamesOnlyTheFaultsThatHappened() {
    SimulationReport report = Simulation.of(VARIANTS.multiPaxos()).nodes(3).candidates(3)
        .faults(Set.of(FaultKind.WIPED_DISK)).seconds(2).load(1, 200)
        .script((simulator, nodes) -> nodes.forEach(SimulatedNode::crash), false).run();

    assertThat(report.violations()).isEmpty();
    assertThat(report.injected()).isNotEmpty();
    assertThat(report.counts()).isEmpty();
    assertThat(report.toString()).doesNotContain("WIPED_DISK");
  }

  /** With one node, no store may be lost. */
  @Test
  void aReportNamesAFaultThatCannotApply() {
    SimulationReport report =
        runs(Simulation.of(VARIANTS.multiPaxos()).nodes(1), FaultKind.WIPED_DISK)
            .findFirst().orElseThrow();
    assertThat(report.counts()).isEmpty();
    assertThat(report.toString()).contains("faults {}", "cannot apply: {WIPED_DISK");
  }
}
