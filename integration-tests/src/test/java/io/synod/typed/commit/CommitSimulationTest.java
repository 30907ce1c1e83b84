package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions over simulated hosts with groups of several variants. */
@Tag("slow")
class CommitSimulationTest {
  static final Simulation HOSTS = HostSimulations.of(new HostOptions(4, 3,
      HostSimulations.variants(List.of(HostOptions.USUAL_VARIANTS.split(","))),
      HostAlteration.SOUND, Optional.empty())).seconds(10);
  private static final Simulation SHORT = HOSTS.faults(Set.of()).seconds(4);

  static SimulationReport run(Simulation simulation, TransferProgram program) {
    return HostSimulations.run(simulation, program.application(), program);
  }

  @Test
  void theTotalStaysOutcomesAgreeAndAllLocksEnd() {
    Map<TransactionResult.Status, Long> told = new TreeMap<>();
    for (long seed = 1; seed <= 4; seed++) {
      TransferProgram program = new TransferProgram(Flaw.NONE);
      SimulationReport report = run(HOSTS.seed(seed), program);
      assertThat(report.violations()).as("%s", report).isEmpty();
      for (TransactionResult.Status status : TransactionResult.Status.values()) {
        told.merge(status, program.oracle().count(status), Long::sum);
      }
    }
    assertThat(told.values()).allMatch(count -> count > 10);
  }

  @Test
  void aSeedRepeatsItsRun() {
    assertThat(run(SHORT.seed(1), new TransferProgram(Flaw.NONE)).traceHash())
        .isEqualTo(run(SHORT.seed(1), new TransferProgram(Flaw.NONE)).traceHash());
  }

  @ParameterizedTest
  @CsvSource({"TIMEOUT_ABORTS, EqualOutcomes|ConstantTotal", "LOCKS_IGNORED, PreparedCanCommit",
      "FORGETS_ALONE, EqualOutcomes|ConstantTotal", "FORGETS_BEFORE_EXPIRY, EqualOutcomes"})
  void eachMutantIsFound(Flaw flaw, String property) {
    assertThat(LongStream.rangeClosed(1, 30).anyMatch(seed ->
        run(SHORT.seed(seed), new TransferProgram(flaw)).property()
            .matches(property))).isTrue();
  }
}
