package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.util.ArrayList;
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

/**
 * Whole clusters of each variant under faults; many seeds are the job of {@code synod sim}. A
 * failure names its seed; {@code -Dseed=N} runs that one only.
 */
class SimulationTest {
  private static final long SEEDS = 3;
  private static final double SECONDS = 6;
  private static final int MOST_RUNS = 10;
  /** Shorter runs rarely change their members. */
  private static final double LONG_SECONDS = 30;

  private static Stream<String> all() {
    return SharedRuns.variants();
  }

  /** Those whose members are changed by an operator, too. */
  private static Stream<String> changing() {
    return Variants.names().stream();
  }

  @ParameterizedTest
  @MethodSource("all")
  void allPropertiesHoldUnderFaults(String name) {
    holds(SharedRuns.IN_HEAP.report(name));
  }

  @Test
  void theShortRunsHaveCrashesAndPartitions() {
    List<SimulationReport> reports = all().map(SharedRuns.IN_HEAP::report).toList();

    assertThat(Long.getLong("seed") != null || areEventful(reports, false)).isTrue();
  }

  @Tag("simulation")
  @ParameterizedTest
  @MethodSource("changing")
  void filesAndConsumersOutlastAllFaults(String name) {
    holds(SharedRuns.ON_DISK.report(name));
  }

  @Tag("simulation")
  @ParameterizedTest
  @MethodSource("all")
  void allPropertiesHoldUnderFaultsAndChangesOfMembersInLongRuns(String name) {
    holdsInLongRuns(name, !name.equals(Variants.ABD));
  }

  @Tag("simulation")
  @ParameterizedTest(name = "{2}")
  @CsvSource({"paxos, 47381, an acceptor that never answers gets no large 1c",
      "paxos, 47317, an acceptor whose answers wait behind a large command gets the 1c",
      "diskless, 47412, a leader counts its own lost store",
      "witness, 47436, a failed snapshot that a peer needs is repeated soon",
      "witness, 47480, a node that leads again suspends nobody for an old absence"})
  void allPropertiesHoldInRareSituations(String name, long seed, String situation) {
    assertThat(Simulation.of(new Variants().named(name)).seconds(5).seed(seed).run().violations())
        .as(situation).isEmpty();
  }

  private static void holds(SimulationReport report) {
    assertThat(report.property()).as("-Dseed=%s: %s", report.seed(), report).isEmpty();
    assertThat(report.commands()).as("commands of seed %s", report.seed()).isPositive();
  }

  /** Takes further seeds until the variant has met crashes, partitions and the wanted changes. */
  private static void holdsInLongRuns(String name, boolean reconfigure) {
    Simulation simulation =
        Simulation.of(new Variants().named(name)).seconds(LONG_SECONDS).reconfigure(reconfigure);
    Long only = Long.getLong("seed");
    long first = only != null ? only : SharedRuns.firstSeed(name) + (reconfigure ? MOST_RUNS : 0);
    List<SimulationReport> reports = new ArrayList<>();
    do {
      assertThat(reports).as("runs with too few faults or changes").hasSizeLessThan(MOST_RUNS);
      SimulationReport report = simulation.seed(first + reports.size()).run();
      holds(report);
      reports.add(report);
    } while (only == null && !areEventful(reports, reconfigure));
  }

  private static boolean areEventful(List<SimulationReport> reports, boolean reconfigure) {
    return sum(reports, SimulationReport::crashes) > reports.size()
        && sum(reports, SimulationReport::partitions) > reports.size() / 2
        && (!reconfigure || sum(reports, SimulationReport::reconfigurations) > reports.size() / 8);
  }

  private static long sum(List<SimulationReport> reports, ToLongFunction<SimulationReport> what) {
    return reports.stream().mapToLong(what).sum();
  }

  /** Each run asks for one or two changes; new members of larger clusters have to catch up, too. */
  @Tag("simulation")
  @Test
  void withoutFaultsChangesOfMembersSucceed() {
    Simulation simulation = Simulation.of(new Variants().multiPaxos()).seconds(SECONDS)
        .reconfigure(true).faults(EnumSet.noneOf(FaultKind.class));
    List<SimulationReport> reports = LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> simulation.seed(seed).run()).toList();
    assertThat(reports).allSatisfy(report ->
        assertThat(report.violations()).as("seed %s: %s", report.seed(), report).isEmpty());
    assertThat(sum(reports, SimulationReport::reconfigurations)).isGreaterThan(SEEDS);
  }

  /** One or several instances at a time, with one message or a batch each, for each variant. */
  @Tag("simulation")
  @ParameterizedTest
  @CsvSource({"fall, 1, 1", "fall, 16, 1", "fall, 1, 65536", "classic, 16, 1", "classic, 16, 3"})
  void allPropertiesHoldWithAllBatchOptions(String name, int window, int batchCount) {
    Simulation simulation = Simulation.of(new Variants().named(name)
        .with("synod.broadcast.window", window)
        .with("synod.broadcast.batch-count", batchCount)).seconds(SECONDS);
    holds(simulation.run());
  }

  @Test
  void aSingleNodeServes() {
    SimulationReport report =
        Simulation.of(new Variants().multiPaxos()).nodes(1).seed(3).seconds(SECONDS).run();
    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.commands()).isPositive();
  }

  @Tag("simulation")
  @Test
  void withoutFaultsOneLeaderIsElected() {
    SimulationReport report = Simulation.of(new Variants().multiPaxos())
        .nodes(5).seed(2).seconds(SECONDS).faults(EnumSet.noneOf(FaultKind.class)).run();
    assertThat(report.violations()).as("%s", report).isEmpty();
    assertThat(report.elections()).isLessThanOrEqualTo(3);
  }
}
