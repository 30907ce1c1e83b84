package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Configuration;
import io.synod.testkit.mutation.Mutant;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The code does what the model says, and the model notices when it does not. */
@Tag("simulation")
@Tag("exhaustive")
class TraceValidationTest {
  private static final int STEPS = 1000;
  private static final int SEEDS = 2000;
  private static final int TRACES = Integer.getInteger("traces", 2);
  private static final long FIRST_SEED = Long.getLong("seed", 1);
  /** A crash may undo the wrong step that has ended a run. */
  private static final int ATTEMPTS = 8;
  private static final Set<FaultKind> FAULTS = EnumSet.of(FaultKind.CRASH,
      FaultKind.CRASH_AT_EFFECT, FaultKind.CRASH_ALL, FaultKind.WIPED_DISK, FaultKind.SLOW_DISK,
      FaultKind.LOSS, FaultKind.DUPLICATION, FaultKind.REORDERING, FaultKind.PARTITION,
      FaultKind.ONE_WAY, FaultKind.PAUSE);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "cheap-paxos", "vertical-paxos"})
  void theModelAllowsRunsWithCrashesAndChangesOfMembers(String variant) throws Exception {
    List<Trace> traces = traces(variant, run -> run.reconfigure(true))
        .map(trace -> trace.first(STEPS))
        .filter(trace -> anAcceptorIsBack(trace) && acceptorsChange(trace) && isTypical(trace))
        .limit(TRACES).toList();

    assertThat(traces).as("traces with a restart and a change of members").hasSize(TRACES);
    for (Trace trace : traces) {
      assertThat(Tlc.validate(trace, directory)).isEmpty();
    }
  }

  @Test
  void theModelAllowsARunWithAChain() throws Exception {
    Variant chain = new Variants().named("multi-paxos").with("synod.phase2", "chain");
    Trace trace = traces(chain, run -> run.reconfigure(true))
        .filter(each -> each.steps().size() <= STEPS && each.report().features().contains("chain"))
        .filter(TraceValidationTest::anAcceptorIsBack).findFirst().orElseThrow();

    assertThat(Tlc.validate(trace, directory)).isEmpty();
  }

  /** The oracles only end a run, so that TLC gets short ones in which the mutant has acted. */
  @ParameterizedTest
  @CsvSource({
      "vote-below-promise,         multi-paxos,    Phase2b",
      "promise-below-promise,      paxos,          Phase1b",
      "promise-hides-vote,         cheap-paxos,    Phase1b",
      "1c-without-votes,           paxos,          Phase1c",
      "vote-without-1c,            vertical-paxos, Phase2b",
      "decided-below-not-reported, multi-paxos,    Phase1b",
      "stale-promise,              paxos,          Open",
      "votes-ignored,              cheap-paxos,    Open",
      "never-closed,               multi-paxos,    Phase2a",
      "window-not-inherited,       cheap-paxos,    StartNextBallot",
      "phase-1-unregistered,       vertical-paxos, Phase1a"})
  void theModelRejectsTheWrongStepOfAMutant(String name, String variant, String wrongStep)
      throws Exception {
    Mutant mutant = Mutants.named(name);
    Iterator<Trace> traces =
        traces(variant, run -> run.reconfigure(mutant.reconfigures()).sabotage(mutant))
            .filter(trace -> trace.report().firstViolation().isPresent())
            .filter(trace -> trace.steps().size() <= STEPS).limit(ATTEMPTS).iterator();
    Optional<Tlc.Rejection> rejection = Optional.empty();
    while (rejection.filter(found -> found.step().is(wrongStep)).isEmpty() && traces.hasNext()) {
      rejection = Tlc.validate(traces.next().first(STEPS), directory);
    }

    assertThat(rejection).get().asString()
        .containsPattern("does not allow step \\d+ of " + variant + " .*: " + wrongStep + " ");
  }

  private static Stream<Trace> traces(String name, UnaryOperator<Simulation> options) {
    return traces(new Variants().named(name), options);
  }

  private static Stream<Trace> traces(Variant variant, UnaryOperator<Simulation> options) {
    Simulation simulation =
        options.apply(Simulation.of(variant).nodes(3).faults(FAULTS).seconds(8).load(2, 500));
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
        .mapToObj(seed -> Trace.of(variant, simulation.seed(seed)));
  }

  /** A store has voted, has crashed, and has then reported to a leader. */
  private static boolean anAcceptorIsBack(Trace trace) {
    return trace.all("Crash", "store", Store.class).anyMatch(store -> trace.steps().stream()
        .filter(step -> store.equals(step.fields().get("store")))
        .dropWhile(step -> !step.is("Phase1c")).dropWhile(step -> !step.is("Crash"))
        .anyMatch(step -> step.is("Phase1b")));
  }

  private static boolean acceptorsChange(Trace trace) {
    return Stream.concat(trace.all("Open", "configuration", Configuration.class).limit(1),
            trace.all("Activate", "configuration", Configuration.class))
        .map(Configuration::acceptors).distinct().count() > 1;
  }

  /** Whether the trace shows what sets its variant apart. */
  private static boolean isTypical(Trace trace) {
    return trace.steps().stream().anyMatch(step -> switch (trace.variant().name()) {
      case "paxos" -> step.is("Open") && !step.fields().get("proposed").equals(Set.of());
      case "cheap-paxos" -> step.is("Phase1c")
          && ((Configuration) step.fields().get("configuration"))
              .isAuxiliary(((Store) step.fields().get("store")).node());
      case "vertical-paxos" -> step.is("Complete");
      default -> step.is("StartNextBallot");
    });
  }
}
