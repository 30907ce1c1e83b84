package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.host.HostOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's procedures work, and the mistakes do no harm, in each family of variants. */
@Tag("simulation")
class OperatorTest {
  private static SimulationReport run(Simulation simulation, String kinds) {
    SimulationReport report =
        simulation.seconds(1).load(1, 100).faults(FaultKind.parse(kinds)).run();
    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.counts()).containsOnlyKeys(FaultKind.parse(kinds));
    return report;
  }

  private static Simulation of(String variant) {
    return Simulation.of(new Variants().named(variant)).nodes(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos", "cheap-paxos", "witness", "vertical-paxos", "sql"})
  void theProceduresOfTheManualWorkWithAStateOnDisk(String variant) {
    run(of(variant).stateOnDisk(true),
        "trusted-status,rolling-restart,replaced-disks,rebuilt-replica,restored-backup,"
            + "forced-cluster,closed-member,transferred-leadership");
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos", "cheap-paxos", "witness", "vertical-paxos", "sql"})
  void mistakesLoseNothing(String variant) {
    run(of(variant), "emptied-founder,wrong-directory,wrong-backup,wrong-address,refused-change");
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos"})
  void aWrongAddressIsRefusedAndForgottenWhoeverLeads(String variant) {
    LongStream.rangeClosed(1, 12).forEach(seed -> run(of(variant).seed(seed), "wrong-address"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos", "cheap-paxos", "witness", "vertical-paxos", "sql"})
  void anImportedStateReachesNodesWithoutAList(String variant) {
    run(of(variant), "imported-state,joiners-without-list");
    run(of(variant).stateOnDisk(true), "imported-state,joiners-without-list");
  }

  @Test
  void theWorkOfANewLeaderEndsAndTheLastReplicaThatServesIsKept() {
    LongStream.of(1, 3, 7)
        .forEach(seed -> run(of("multi-paxos").nodes(5).seed(seed), "lagging-machine"));
  }

  /** An auxiliary has no log, so it is the first to build on an old era. */
  @Test
  void plansAndChangesAreRightAtAuxiliaries() {
    LongStream.rangeClosed(1, 3)
        .forEach(seed -> run(of("cheap-paxos").nodes(5).seed(seed), "trusted-status"));
  }

  @Test
  void aLeaderWithOnlyAWriteQuorumSaysThatItServes() {
    Variants variants = new Variants();
    Variant grid = variants.with(variants.named("multi-paxos"), "synod.quorum", "grid:rows=2");
    LongStream.rangeClosed(2, 4)
        .forEach(seed -> run(Simulation.of(grid).nodes(4).seed(seed), "trusted-status"));
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, 4", "cheap-paxos, 1"})
  void aGroupThatServesWithItsLeaderAloneIsAvailable(String variant, long seed) {
    HostOptions hosts = new HostOptions(4, 2, List.of(new Variants().named(variant)),
        Alteration.NONE, Optional.empty(), Optional.empty());
    assertThat(HostSimulations.of(hosts).seed(seed).seconds(1)
        .faults(FaultKind.parse("trusted-status")).run().violations()).isEmpty();
  }

  @Test
  void aRunWithASecondClusterCanBeRepeated() {
    String kinds = "small-limits,wrong-directory,restored-backup";
    assertThat(run(of("multi-paxos"), kinds).traceHash())
        .isEqualTo(run(of("multi-paxos"), kinds).traceHash());
  }

  @Test
  void aRunWithoutAnOperatorSaysSo() {
    assertThat(of("multi-paxos").seconds(0.1).run().impossible().get(FaultKind.WRONG_DIRECTORY))
        .contains("--operator");
  }
}
