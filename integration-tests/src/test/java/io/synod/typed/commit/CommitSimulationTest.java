package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.tools.bank.BankProgram;
import io.synod.tools.bank.Flaw;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  private static SimulationReport run(Simulation simulation, Flaw flaw) {
    return BankProgram.in(simulation, Set.of(BankProgram.Use.TRANSACTIONS), flaw).run();
  }

  @Test
  void theTotalStaysOutcomesAgreeAndAllLocksEnd() {
    assertThat(LongStream.rangeClosed(1, 4).mapToObj(seed -> run(HOSTS.seed(seed), Flaw.NONE)))
        .allMatch(report -> report.violations().isEmpty())
        .anyMatch(report -> report.features().contains("transactions"));
  }

  @Test
  void aSeedRepeatsItsRun() {
    assertThat(run(SHORT.seed(1), Flaw.NONE).traceHash())
        .isEqualTo(run(SHORT.seed(1), Flaw.NONE).traceHash());
  }

  @ParameterizedTest
  @CsvSource({"TIMEOUT_ABORTS, EqualOutcomes|ConstantTotal",
      "FORGETS_ALONE, EqualOutcomes|ConstantTotal", "FORGETS_BEFORE_EXPIRY, EqualOutcomes"})
  void eachMutantIsFound(CommitFlaw flaw, String property) {
    assertThat(LongStream.rangeClosed(1, 30).anyMatch(seed ->
        run(SHORT.seed(seed), flaw).property()
            .matches(property))).isTrue();
  }
}
