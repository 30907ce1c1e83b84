package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.abd.AbdSettings;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.run.RegisterCluster;
import io.synod.testkit.simulator.run.SimulationRun;
import io.synod.testkit.simulator.workload.AbdWorkload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of atomic registers, and what their optimisation saves. */
@Tag("simulation")
class AbdSimulationRunTest {
  private static RegisterCluster run(String completion, AbdWorkload load) {
    SimulationOptions options = new SimulationOptions(
        new Variants().abd().with(AbdSettings.COMPLETION, completion)).with(o -> {
          o.seed = 1;
          o.nodes = 5;
          o.seconds = 3;
          o.faults = EnumSet.noneOf(FaultKind.class);
        });
    return new RegisterCluster(options, load);
  }

  /** The share of the reads that write their value back. */
  private static double writtenBack(String completion, double reads, int registers) {
    RegisterCluster run = run(
        completion, new AbdWorkload(8, 4 * EventSimulator.MILLI, registers, reads, -1));
    assertThat(new SimulationRun(run).run().violations()).isEmpty();
    return (double) run.statistics().propagations() / run.statistics().reads();
  }

  @ParameterizedTest
  @CsvSource({"0.5, 1", "0.5, 4", "0.9, 1", "0.9, 4", "0.99, 1"})
  void knowingThatATagIsCompleteSavesMostWriteBacks(double reads, int registers) {
    double off = writtenBack("off", reads, registers);
    double agreed = writtenBack("agreed", reads, registers);
    assertThat(off).isGreaterThan(0.95);
    assertThat(agreed).isLessThan(off / 2);
    assertThat(writtenBack("announced", reads, registers)).isLessThan(agreed);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 0.9, 0.99})
  void hardlyAnyReadWritesBackIfClientsRarelyShareARegister(double reads) {
    assertThat(writtenBack("announced", reads, 64)).isLessThan(0.01);
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    Simulation simulation = Simulation.of(new Variants().abd()).seed(11).seconds(3);
    assertThat(simulation.run().traceHash()).isEqualTo(simulation.run().traceHash());
    assertThat(simulation.seed(12).run().traceHash())
        .isNotEqualTo(simulation.seed(11).run().traceHash());
  }

  @Test
  void aStateMachineIsRefusedForRegisters() {
    assertThatThrownBy(() -> SimulatedCluster.of(Account::new)
        .commands(random -> Account.bytes(1)).variant("abd").run(1))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("state machine");
  }

  @Test
  void anAcknowledgementBeforeTheForceIsFound() {
    SimulationReport report =
        Mutants.named("copy-before-force").simulation(new Variants()).seed(1).run();
    assertThat(report.property()).isEqualTo("CopyBeforeAck");
    assertThat(report.firstViolation().orElseThrow().first()).contains("acknowledged tag");
  }
}
