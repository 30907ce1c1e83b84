package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupPlacement;
import io.synod.host.HostContext;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.mutation.HostMutants;
import io.synod.testkit.mutation.Mutant;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.HostSimulations;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Hosts with many groups keep all properties, and the oracles find each rule that is broken. */
@Tag("simulation")
class HostSimulationTest {
  private static final List<Variant> VARIANTS =
      HostSimulations.variants(List.of(HostOptions.USUAL_VARIANTS.split(",")));

  /** The search begins at the seed that has shown it before, and goes on when runs change. */
  private static final int SEEDS = 60;

  private static final String FOUND = """
      incarnation-of-host       crash-at-start      1  5 OneHistory
      founder-returns           none                5  1 OneHistory
      old-host-goes-on          old-copy           15  5 OldHostStops
      skip-in-every-group       broken-command     10 10 ReplicaDeterminism
      missing-removes           none                1  1 Invariant
      removed-while-running     none                5  1 StoppedBeforeRemoval
      retired-at-once           none                5  1 NeededCopyKept
      copies-not-forced         crash              10  1 StopsOnlyForCause
      copies-not-replayed       crash              10  2 ReplayAsPrivate
      damage-skipped            bit-flip           10 11 ReplayAsPrivate
      never-collects            none               10  1 JournalsBounded
      deleted-register-answers  repeated-requests  15 10 OneHistory
      retired-while-named       none                5  1 NamedCopyKept
      copies-of-any-store       wiped-disk         10  1 OneHistory
      master-forgets-ballots    none                5  1 MasterForgetsNothing
      """;

  /** {@code ScriptedMutantsTest} shows these. */
  private static final List<String> SCRIPTED = List.of(
      "restart-impatient", "read-by-liveness", "start-unchecked", "suspended-copy-promoted");

  private static Simulation hosts(Alteration alteration) {
    return HostSimulations.of(
        new HostOptions(4, HostOptions.USUAL_GROUPS, VARIANTS, alteration, Optional.empty()));
  }

  static Stream<Arguments> mutants() {
    return FOUND.lines().map(line -> Arguments.of((Object[]) line.split(" +")));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void eachMutantIsFound(String name, String faults, int seconds, long seed, String property) {
    Simulation broken = hosts(HostMutants.named(name).alteration())
        .faults(FaultKind.parse(faults)).seconds(seconds);
    assertThat(LongStream.range(seed, seed + SEEDS)
        .anyMatch(each -> broken.seed(each).run().property().equals(property))).isTrue();
  }

  @Test
  void theFilesOfAGroupLoseWhatWasNotForced() {
    Simulation broken = hosts(HostMutants.named("files-not-forced").alteration())
        .faults(Set.of(FaultKind.CRASH_ALL, FaultKind.CRASH)).load(2, 100);

    assertThat(LongStream.rangeClosed(1, 5)
        .anyMatch(seed -> broken.seed(seed).run().firstViolation().isPresent())).isTrue();
  }

  @Test
  void eachMutantHasARow() {
    assertThat(mutants().map(row -> row.get()[0])).containsExactlyInAnyOrderElementsOf(
        HostMutants.all().stream().map(Mutant::name).filter(name -> !SCRIPTED.contains(name))
            .toList());
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    Simulation run = hosts(Alteration.NONE).seconds(5);
    SimulationReport first = run.run();
    assertThat(first.violations()).isEmpty();
    assertThat(first.commands()).isPositive();
    assertThat(run.run().traceHash()).isEqualTo(first.traceHash());
  }

  @Test
  void aReplicaThatCrashesJustAfterItsCreationStillVotes() {
    Simulation run = hosts(Alteration.NONE).faults(Set.of(FaultKind.CRASH_AT_START)).seconds(1);
    LongStream.rangeClosed(1, 4).forEach(seed -> assertThat(run.seed(seed).run().violations())
        .as("seed %s", seed).isEmpty());
  }

  /** More groups than a host starts at once, so that some are called while they wait. */
  @Test
  void hostsThatAreAlwaysBusyStartAllReplicas() {
    HostAlteration busy = new HostAlteration() {
      @Override
      public HostContext.Environment environment(HostContext.Environment sound, long store) {
        return new ForwardingEnvironment(sound) {
          @Override
          public boolean isBusy() {
            return true;
          }
        };
      }
    };
    assertThat(HostSimulations.of(new HostOptions(3, 24, VARIANTS, busy, Optional.empty()))
        .faults(Set.of(FaultKind.CRASH, FaultKind.CRASH_ALL)).seconds(5).seed(1).run().violations())
        .isEmpty();
  }

  @Test
  void allPropertiesHoldUnderAllFaults() {
    LongStream.rangeClosed(1, 3)
        .forEach(seed -> assertThat(hosts(Alteration.NONE).seed(seed).run().violations())
            .as("seed %s", seed).isEmpty());
  }

  @Test
  void allPropertiesHoldWhileTheApplicationPlacesGroups() {
    SimulationReport report = HostSimulations.of(
        new HostOptions(4, 2, VARIANTS.subList(0, 2), Alteration.NONE, Optional.empty())
            .withPlacements(List.of(GroupPlacement.EVERY_HOST, GroupPlacement.MANUAL)))
        .faults(Set.of(FaultKind.CRASH, FaultKind.PARTITION)).seed(1).run();
    assertThat(report.violations()).isEmpty();
    assertThat(report.features()).contains("every-host", "manual-placement");
  }

  @Test
  void allPropertiesHoldWhileGroupsChangeTheirVariants() {
    List<String> log = new ArrayList<>();
    Simulation run = HostSimulations.of(new HostOptions(
        4, HostOptions.USUAL_GROUPS, VARIANTS, Alteration.NONE, Optional.of(log::add)));
    Predicate<String> restart = line -> line.contains("to restart [Copy");
    for (long seed = 4; seed <= 10 && log.stream().noneMatch(restart); seed++) {
      assertThat(run.changeVariant(true).seed(seed).run().violations()).as("seed %s", seed)
          .isEmpty();
    }
    assertThat(log).anyMatch(restart);
  }
}
