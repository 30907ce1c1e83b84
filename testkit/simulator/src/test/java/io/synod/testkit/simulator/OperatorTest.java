package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
