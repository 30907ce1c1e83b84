package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.util.EnumSet;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whole clusters of each variant under faults, the first seeds on all cores. A failure names its
 * seed; {@code -Dseed=N} runs that one only.
 */
class SimulationTest {
  private static final long SEEDS = 3;
  private static final long MANY = 50;
  private static final double SECONDS = 6;

  private static Stream<String> all() {
    return Stream.concat(changing(), Stream.of("abd"));
  }

  /** Those whose members are changed by an operator, too. */
  private static Stream<String> changing() {
    return Variants.names().stream();
  }

  @ParameterizedTest
  @MethodSource("all")
  void allPropertiesHoldUnderFaults(String name) {
    holds(name, false, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("changing")
  void allPropertiesHoldWhileMembersChange(String name) {
    holds(name, true, SEEDS);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("all")
  void allPropertiesHoldUnderFaultsInManyRuns(String name) {
    holds(name, false, MANY);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("changing")
  void allPropertiesHoldWhileMembersChangeInManyRuns(String name) {
    holds(name, true, MANY);
  }

  private static void holds(String name, boolean reconfigure, long seeds) {
    Simulation simulation =
        Simulation.of(new Variants().named(name)).seconds(SECONDS).reconfigure(reconfigure);
    Long only = Long.getLong("seed");
    List<SimulationReport> reports =
        (only == null ? LongStream.rangeClosed(1, seeds) : LongStream.of(only)).parallel()
            .mapToObj(seed -> simulation.seed(seed).run()).toList();
    assertThat(reports).allSatisfy(report -> {
      assertThat(report.violations()).as("-Dseed=%s: %s", report.seed(), report).isEmpty();
      assertThat(report.commands()).as("commands of seed %s", report.seed()).isPositive();
    });
    if (only == null) {
      assertThat(sum(reports, SimulationReport::crashes)).isGreaterThan(seeds);
      assertThat(sum(reports, SimulationReport::partitions)).isGreaterThan(seeds / 2);
      assertThat(sum(reports, SimulationReport::reconfigurations))
          .isGreaterThan(reconfigure ? seeds / 8 : -1);
    }
  }

  private static long sum(List<SimulationReport> reports, ToLongFunction<SimulationReport> what) {
    return reports.stream().mapToLong(what).sum();
  }

  /** Each run asks for one or two changes; new members of larger clusters have to catch up, too. */
  @Tag("slow")
  @Test
  void withoutFaultsChangesOfMembersSucceed() {
    Simulation simulation = Simulation.of(new Variants().multiPaxos()).seconds(SECONDS)
        .reconfigure(true).faults(EnumSet.noneOf(FaultKind.class));
    List<SimulationReport> reports = LongStream.rangeClosed(1, SEEDS).parallel()
        .mapToObj(seed -> simulation.seed(seed).run()).toList();
    assertThat(reports).allSatisfy(report ->
        assertThat(report.violations()).as("seed %s: %s", report.seed(), report).isEmpty());
    assertThat(sum(reports, SimulationReport::reconfigurations)).isGreaterThan(SEEDS);
  }

  /** One or several instances at a time, with one message or a batch each, for each variant. */
  @ParameterizedTest
  @CsvSource({"fall, 1, 1", "fall, 16, 1", "fall, 1, 65536", "classic, 16, 1", "classic, 16, 3"})
  void allPropertiesHoldWithAllBatchOptions(String name, int window, int batchCount) {
    Simulation simulation = Simulation.of(new Variants().named(name)
        .with("synod.broadcast.window", window)
        .with("synod.broadcast.batch-count", batchCount)).seconds(SECONDS);
    List<SimulationReport> reports = LongStream.rangeClosed(1, SEEDS / 2).parallel()
        .mapToObj(seed -> simulation.seed(seed).run()).toList();
    assertThat(reports).allSatisfy(report -> {
      assertThat(report.violations()).as("seed %s: %s", report.seed(), report).isEmpty();
      assertThat(report.commands()).as("commands of seed %s", report.seed()).isPositive();
    });
  }

  /** In these runs a leader that is cut off still reaches one of several witnesses. */
  @ParameterizedTest
  @ValueSource(longs = {2_000_747, 2_000_775, 2_000_783})
  void aLeaderInAMinorityDoesNotBlockTheMajority(long seed) {
    assertThat(shortRun(Variants.WITNESS, seed).reconfigure(true).run().violations()).isEmpty();
  }

  /** The witnesses are full, so only a change of members lets the service go on. */
  @ParameterizedTest
  @ValueSource(longs = {2_100_285, 2_100_740})
  void oneOfTwoSidesWithAQuorumGoesOn(long seed) {
    assertThat(shortRun(Variants.WITNESS, seed).run().violations()).isEmpty();
  }

  /** Of two proposals of a former leader, only the second is chosen. */
  @Test
  void aLateProposalDoesNotLetTheTimeJump() {
    assertThat(shortRun("disk-paxos", 2_100_382).run().violations()).isEmpty();
  }

  /** A leader loses time, and the one before it comes back with its undecided entries. */
  @Test
  void aLeaderThatComesBackDoesNotLetTheTimeJump() {
    assertThat(shortRun("crash-stop", 5_000_384).reconfigure(true).run().violations()).isEmpty();
  }

  /** The second read of a classic leader finds an entry of a leader that had lost time. */
  @Test
  void anEntryThatALaterReadFindsDoesNotLetTheTimeJump() {
    assertThat(shortRun("paxos+crash-stop", 5_001_490).reconfigure(true).run().violations())
        .isEmpty();
  }

  /** A leader has lost time, and all nodes stop while they deliver its first entry. */
  @Test
  void lostTimeDoesNotComeBackWithARestart() {
    assertThat(shortRun("paxos+unstable-processes", 5_000_019).run().violations()).isEmpty();
  }

  /** One command in each instance, and a burst of commands that are repeated while they wait. */
  @Test
  void repeatedCommandsDoNotKeepTheLeaderBusy() {
    assertThat(shortRun("paxos", 5_000_140).run().violations()).isEmpty();
  }

  /** A witness has room for the messages of a batch, but not for its header. */
  @Test
  void aFullWitnessDoesNotBlockAChange() {
    assertThat(shortRun(Variants.WITNESS, 5_000_189).run().violations()).isEmpty();
  }

  /** The earlier change waits for members that have failed, or its proposal was lost. */
  @ParameterizedTest
  @CsvSource({"vertical-paxos, 5001458", "witness, 5001565"})
  void anEarlierChangeDoesNotKeepSilentAcceptors(String variant, long seed) {
    assertThat(shortRun(variant, seed).run().violations()).isEmpty();
  }

  /** All others fail before they have told it that its era is active. */
  @ParameterizedTest
  @CsvSource({"vertical-paxos, 5001516, false", "unstable-processes+vertical-paxos, 5001085, true"})
  void theLastAcceptorLearnsItsEraFromTheMaster(String variant, long seed, boolean reconfigure) {
    assertThat(shortRun(variant, seed).reconfigure(reconfigure).run().violations()).isEmpty();
  }

  /** A broken command restarts the only machine that is connected to the witnesses. */
  @Test
  void theOraclesAllowThatARestartedMachineWaitsForAnotherOne() {
    assertThat(shortRun(Variants.WITNESS, 5_001_808).run().violations()).isEmpty();
  }

  /** Before its first 1c, the auxiliary has promised a higher ballot to a member that leaves. */
  @Test
  void aNewAuxiliaryTellsTheLeaderOfAHigherPromise() {
    assertThat(shortRun("cheap-paxos", 5_001_216).reconfigure(true).run().violations()).isEmpty();
  }

  /** The cluster changes to flexible quorums, and two leaders read from disjoint acceptors. */
  @Test
  void theOraclesAllowDisjointReadQuorumsInALaterEra() {
    assertThat(shortRun("unstable-processes+disk-paxos", 4_000_023).seconds(8).reconfigure(true)
        .run().violations()).isEmpty();
  }

  private static Simulation shortRun(String variant, long seed) {
    Simulation simulation = Simulation.of(new Variants().named(variant)).seconds(2).seed(seed);
    return simulation.scenario(simulation.scenario().load(3, 40));
  }

  @Test
  void aSingleNodeServes() {
    SimulationReport report =
        Simulation.of(new Variants().multiPaxos()).nodes(1).seed(3).seconds(SECONDS).run();
    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.commands()).isPositive();
  }

  @Test
  void withoutFaultsOneLeaderIsElected() {
    SimulationReport report = Simulation.of(new Variants().multiPaxos())
        .nodes(5).seed(2).seconds(SECONDS).faults(EnumSet.noneOf(FaultKind.class)).run();
    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.elections()).isLessThanOrEqualTo(3);
  }
}
