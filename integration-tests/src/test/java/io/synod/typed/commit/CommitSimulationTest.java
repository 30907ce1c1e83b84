package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.ScriptedProgram;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import io.synod.tools.bank.BankProgram;
import io.synod.tools.bank.Flaw;
import java.util.ArrayList;
import java.util.Collections;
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

  private static Simulation bank(Simulation simulation, Flaw flaw) {
    return BankProgram.in(simulation, Set.of(BankProgram.Use.TRANSACTIONS), flaw);
  }

  private static SimulationReport run(Simulation simulation, Flaw flaw) {
    return bank(simulation, flaw).run();
  }

  /** With any seed, clients die, time out and lose messages, which causes each outcome. */
  @Test
  void theTotalStaysOutcomesAgreeAndAllLocksEnd() {
    List<TransactionResult.Status> told = new ArrayList<>();
    Simulation bank = ScriptedProgram.in(bank(HOSTS, Flaw.NONE), run -> run.onResult(result -> {
      if (result instanceof TransactionResult transaction) {
        told.add(transaction.status());
      }
    }));

    // All faults together may leave no time for commits. These two stop no group.
    for (Simulation each : List.of(bank.seed(1), bank.seed(2), bank.seed(3),
        bank.seed(4).seconds(20).faults(Set.of(FaultKind.REORDERING, FaultKind.CLOCK_DRIFT)))) {
      SimulationReport report = each.run();
      assertThat(report.violations()).as("%s", report).isEmpty();
    }

    assertThat(TransactionResult.Status.values()).allSatisfy(
        status -> assertThat(Collections.frequency(told, status)).isGreaterThan(10));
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
