package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.testkit.mutation.Mutant;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.testkit.simulator.Variants;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The default oracles find every rule that is broken on purpose. The search begins at a seed that
 * has shown it before, so that the build is quick; when runs change, it goes on for a while, and
 * the seeds below are to be renewed from {@code synod sim --sabotage all}. A row may name the
 * faults that matter, so that most seeds show its mutant.
 */
@Tag("simulation")
class SabotageTest {
  private static final int SEEDS = 200;
  private static final String QUICKEST = """
      promise-before-force          1 CONSENSUS
      vote-before-force             1 CONSENSUS
      stored-before-force           1 CONSENSUS
      promise-not-recorded          1 CONSENSUS
      promise-forgotten             3 CONSENSUS
      votes-forgotten               1 CONSENSUS
      checkpoint-without-votes      2 CONSENSUS
      lying-disk                    1 CONSENSUS
      truncating-recovery           1 CONSENSUS
      decision-not-recorded         2 CONSENSUS
      mark-too-high                 1 CONSENSUS
      ballot-used-again             5 CONSENSUS
      vote-below-promise            8 CONSENSUS
      promise-below-promise         6 CONSENSUS
      promise-hides-vote            1 CONSENSUS
      1c-without-votes              1 CONSENSUS
      vote-without-1c               7 CONSENSUS
      forget-before-decided         1 CONSENSUS
      confirm-when-superseded       9 CONSENSUS
      learn-any-vote              15 CONSENSUS loss,reordering,partition,swizzle,flapping,slow-links
      stale-promise                 2 CONSENSUS
      stale-ack                     7 LIVENESS  stale-answers,held-copies,loss,partition,pause
      nack-as-promise             6 CONSENSUS chained,flapping,one-way,partition,pause,restart-storm
      any-promised-value            1 CONSENSUS
      votes-ignored                 1 CONSENSUS
      forgotten-filled             22 CONSENSUS
      skip-left-out                15 LIVENESS  loss,crash-all,scattered-writes,slow-disk
      deposed-goes-on               9 LIVENESS  crash,crash-all,partition,loss
      write-quorum-too-small        2 CONSENSUS
      read-quorum-too-small         2 CONSENSUS
      quorum-of-old-era             4 CONSENSUS loss
      decided-too-high              1 CONSENSUS
      catch-up-serves-votes         1 CONSENSUS
      deliver-with-gap              2 ORDER
      deliver-twice                 2 ORDER
      snapshot-without-sessions     2 CLIENT
      snapshot-too-late             4 CLIENT    slow-disk,crash
      snapshot-off-by-one           2 CONSENSUS
      snapshot-drops-tail           2 CONSENSUS
      apply-twice                   2 CLIENT
      clock-in-apply                1 CLIENT
      dedup-at-propose              1 CLIENT
      retry-with-new-number         2 CLIENT
      timeout-as-rejected           2 CLIENT
      failure-as-result             1 CLIENT    broken-command
      read-unconfirmed             22 CLIENT
      stale-read                    2 CLIENT
      read-unasked                  2 CLIENT
      empty-store-votes             1 CONSENSUS
      starts-forgotten              4 CONSENSUS old-copy,restart-storm,crash-all
      leader-for-ever               2 LIVENESS
      stall-unreported              1 LIVENESS  outage
      large-value-repeated          1 LIVENESS
      pending-era-kept              4 LIVENESS
      auxiliary-learns              1 CONSENSUS
      never-closed                  3 ERA
      decided-below-not-reported    2 ERA
      window-not-inherited         12 CONSENSUS
      before-chosen                26 ERA
      newcomer-as-founder           3 ERA
      lease-after-expiry            2 CLIENT    lease-cut,partition
      lease-in-vain                 4 CLIENT    lease-cut,partition
      lease-by-wall-clock           2 CLIENT    clock-set,lease-cut
      phase-1-unregistered          3 ERA       partition,one-way,chained,flapping,pause
      made-below-registered         2 ERA
      read-quorum-confirms          2 CLIENT    partition,one-way,chained
      nf-plus-one-at-once           2 CONSENSUS
      not-started-over              2 CONSENSUS
      recovered-answers             1 ERA
      disk-unread                   1 CONSENSUS
      disk-votes-unread             1 CONSENSUS
      disk-read-first              12 CONSENSUS
      leased-unsettled             16 CONSENSUS passive-slow,crash-all
      votes-of-any-ballot          35 CONSENSUS
      election-counts-members       3 LIVENESS
      leader-lease-at-once         12 LEADER    restart-storm,crash-all,chained
      leader-lease-to-two          16 LEADER
      copies-too-few                5 CLIENT
      no-write-back                15 CLIENT
      copies-forgotten              4 CONSENSUS
      copy-before-force             1 CONSENSUS
      tag-before-force              4 CONSENSUS crash-at-effect,slow-disk,crash
      single-collect                9 CLIENT
      writers-never-help            1 LIVENESS
      time-by-wall-clock           11 CLIENT    clock-set
      time-stands-still             1 CLIENT
      witness-unread                5 CONSENSUS
      files-too-late                2 CONSENSUS
      files-not-forced              1 CONSENSUS
      names-not-forced              1 CONSENSUS
      log-not-forced                2 CONSENSUS
      directory-kept                1 CONSENSUS
      hash-by-name                  1 CONSENSUS
      changing-file-linked          2 CONSENSUS
      copy-unchecked                6 CONSENSUS crash,partition
      io-error-rejects              3 CLIENT    crash-at-snapshot
      checkpoint-unchecked          6 CONSENSUS bit-flip,crash
      copy-continued               50 CONSENSUS
      client-renumbers              1 CLIENT    repeated-requests
      refused-as-not-applied        4 CLIENT    repeated-requests,full-disk,pause,quorum-loss
      retries-followed              1 CLIENT
      silent-gap                    1 CLIENT
      position-unchecked            1 CLIENT
      stranger-taken                5 CONSENSUS small-limits,wrong-directory
      second-cluster                1 CLIENT emptied-founder
      quorums-unchecked             1 ERA refused-change
      journal-unread                1 LIVENESS lagging-machine
      ready-too-early              12 LIVENESS rolling-restart
      """;

  /**
   * Few seeds show these, so that their own tests do it step by step: {@code LeaseSimulationTest},
   * {@code FailedSnapshotTest}, {@code ErasTest}, {@code PowerFailureTest},
   * {@code ReadAfterFailoverTest}, {@code WriteLeaseTest} and {@code RareSituationsTest}.
   */
  private static final Set<String> STEP_BY_STEP = Set.of(
      "lease-from-receipt", "lease-ignores-drift", "snapshot-failure-ignored",
      "learned-from-above", "witness-mark-unread", "logs-not-compared", "read-before-settled",
      "leased-taken-early", "leased-never-over", "adopted-ignored", "chain-not-read");

  /** The kind of property that finds it. */
  private enum Shown {
    /** In the messages and records of acceptors and proposers. */
    CONSENSUS,
    /** In how a ballot takes over from another era. */
    ERA,
    /** In what is delivered. */
    ORDER,
    /** In who leads. */
    LEADER,
    /** In states of machines and answers to clients. */
    CLIENT,
    /** In a cluster that does not recover. */
    LIVENESS;

    static Shown by(String property) {
      if (Set.of("TotalOrder", "Agreement", "Validity").contains(property)) {
        return ORDER;
      } else if (Set.of(
          "ReplicaDeterminism", "ExactlyOnce", "RejectedNotDone", "Linearizability", "Durability",
          "StateByInstance", "SnapshotEquivalence", "SameResult", "SequentialModel",
          "DeadlinesKept", "DeadlinesPrompt", "SkippedHasNoEffect", "LogFollowed")
          .contains(property)) {
        return CLIENT;
      } else if (Set.of(
          "AllConfigurationsRead", "BallotClosedBeforeNext", "DecidedBelowFromPhase1c",
          "NextBallotKeepsWindow",
          "EraChosenWithPrefix", "ConfigurationChosenBelowBallot", "NoLowerThanAdopted",
          "NoStaleEra", "LostAcceptorIsSilent", "RegisteredFirst", "AcceptedChangeWorks")
          .contains(property)) {
        return ERA;
      }
      if (Set.of("OneLeaseholder", "StableWhileHealthy").contains(property)) {
        return LEADER;
      }
      return Set.of(
          "Liveness", "EventuallyOneLeader", "LeaderDecidesInTime", "ProgressWithQuorum",
          "ProgressWithinTolerance", "StallIsReported", "BytesPerDecidedByte",
          "ToleratesWhatItSays", "SteadyService", "OwnJournalIsApplied")
          .contains(property) ? LIVENESS : CONSENSUS;
    }
  }

  private record Row(long seed, Shown shown, Set<FaultKind> faults) {}

  private static Map<String, Row> rows() {
    Map<String, Row> rows = new LinkedHashMap<>();
    QUICKEST.lines().map(line -> line.trim().split(" +")).forEach(cells ->
        rows.put(cells[0], new Row(Long.parseLong(cells[1]), Shown.valueOf(cells[2]),
            FaultKind.parse(cells.length > 3 ? cells[3] : "all"))));
    return rows;
  }

  private static Stream<Mutant> sabotages() {
    return Mutants.all().stream().filter(mutant -> !STEP_BY_STEP.contains(mutant.name()));
  }

  @ParameterizedTest
  @MethodSource("sabotages")
  void eachMutantIsFoundByTheDefaultOracles(Mutant mutant) {
    Row row = rows().get(mutant.name());
    assertThat(row).as("a row for %s in this test", mutant.name()).isNotNull();
    Simulation simulation = mutant.simulation(new Variants()).faults(row.faults());
    Optional<SimulationReport> found = LongStream.range(row.seed(), row.seed() + SEEDS)
        .mapToObj(seed -> simulation.seed(seed).run())
        .filter(report -> report.violations().stream().map(Violation::property)
            .anyMatch(property -> Shown.by(property) == row.shown()))
        .findFirst();
    assertThat(found).as("%s within %s seeds, by %s", mutant.name(), SEEDS, row.shown())
        .isPresent();
  }

  @Test
  void eachMutantHasItsOwnName() {
    List<String> names = Mutants.all().stream().map(Mutant::name).toList();
    assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("[a-z0-9-]+"));
    assertThat(names).containsAll(STEP_BY_STEP);
    assertThat(sabotages().map(Mutant::name))
        .containsExactlyInAnyOrderElementsOf(rows().keySet());
    assertThat(Mutants.named(names.get(0)).name()).isEqualTo(names.get(0));
    assertThat(Mutants.named("floor-not-kept").name()).isEqualTo("decided-below-not-reported");
    assertThat(Mutants.named("follower-unasked").name()).isEqualTo("read-unasked");
    assertThatThrownBy(() -> Mutants.named("nothing"))
        .hasMessageContaining("'nothing'").hasMessageContaining(names.get(0));
  }

  @Test
  void anAlterationWithoutAnEffectGivesTheSameRun() {
    Simulation honest = Simulation.of(new Variants().multiPaxos()).seed(3).seconds(3);
    assertThat(honest.sabotage(Alteration.NONE).run().traceHash())
        .isEqualTo(honest.run().traceHash());
  }

  @Test
  void aBrokenRunCanBeRepeated() {
    Simulation broken = Mutants.named("votes-forgotten").simulation(new Variants()).seed(2);
    SimulationReport first = broken.run();
    SimulationReport second = broken.run();
    assertThat(second.traceHash()).isEqualTo(first.traceHash());
    assertThat(second.violations()).isEqualTo(first.violations());
  }
}
