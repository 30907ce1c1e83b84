package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.abd.AbdSettings;
import io.synod.api.abd.AbdStatistics;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.run.AbdSimulationRun;
import io.synod.testkit.simulator.workload.AbdWorkload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs of atomic registers, and what their optimisation saves. */
class AbdSimulationRunTest {
  private static final Path DOCUMENT = Path.of("../../docs/variants/abd.md");
  private static final double[] SHARES = {0.5, 0.9, 0.99};
  private static final int[] REGISTERS = {1, 4, 64};

  private static AbdSimulationRun run(String completion, AbdWorkload load) {
    SimulationOptions options = new SimulationOptions(
        new Variants().abd().with(AbdSettings.COMPLETION, completion)).with(o -> {
          o.seed = 1;
          o.nodes = 5;
          o.seconds = 10;
          o.faults = EnumSet.noneOf(FaultKind.class);
        });
    return new AbdSimulationRun(options, load);
  }

  private static AbdStatistics counts(String completion, double reads, int registers) {
    AbdSimulationRun run = run(
        completion, new AbdWorkload(8, 4 * EventSimulator.MILLI, registers, reads, -1));
    assertThat(run.run().violations()).isEmpty();
    return run.statistics();
  }

  private static String percent(long part, long all) {
    return String.format(Locale.ROOT, "%.1f %%", 100.0 * part / all);
  }

  /** One line of the table in the document. */
  private static String row(double share, int registers) {
    AbdStatistics off = counts("off", share, registers);
    AbdStatistics agreed = counts("agreed", share, registers);
    AbdStatistics announced = counts("announced", share, registers);
    return String.format(Locale.ROOT, "| %.0f %% | %d | %s | %s | %s |", 100 * share, registers,
        percent(off.propagations(), off.reads()), percent(agreed.propagations(), agreed.reads()),
        percent(announced.propagations(), announced.reads()));
  }

  @Tag("slow")
  @Test
  void theDocumentContainsTheMeasuredSavings() throws IOException {
    List<String> rows = new ArrayList<>();
    for (double share : SHARES) {
      for (int registers : REGISTERS) {
        rows.add(row(share, registers));
      }
    }
    assertThat(Files.readString(DOCUMENT)).as("the table is to be:%n%s", String.join("\n", rows))
        .contains(String.join("\n", rows));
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
