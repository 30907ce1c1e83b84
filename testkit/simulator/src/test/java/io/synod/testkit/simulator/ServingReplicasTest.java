package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that has the log need not be able to serve. At first, n1 leads. */
@Tag("simulation")
class ServingReplicasTest {
  private static final long SECOND = EventSimulator.SECOND;

  private static void run(String variant, double seconds, Consumer<Story> plot) {
    run(variant, seconds, 2, 200, plot);
  }

  private static void run(
      String variant, double seconds, int clients, double thinkMillis, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report = Simulation.of(new Variants().named(variant)).nodes(3).candidates(6)
        .seconds(seconds).faults(Set.of()).load(clients, thinkMillis).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static void hang(Story story, double from, long seconds, int... nodes) {
    story.at(from,
        () -> IntStream.of(nodes).forEach(i -> story.node(i).speed().hang(seconds * SECOND)));
  }

  private static List<Optional<String>> whyNeeded(Story story, double at, int asked, int leaving) {
    List<Optional<String>> answer = new ArrayList<>();
    story.at(at, () -> story.node(asked).event(
        () -> story.node(asked).core().whyNeeded(story.node(leaving).id(), answer::add)));
    return answer;
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos"})
  void theOnlyServingReplicaWarnsAndMayNotStop(String variant) {
    run(variant, 14, story -> {
      SimulatedNode n1 = story.node(1);
      hang(story, 2, 8, 2, 3);
      List<Optional<String>> during = whyNeeded(story, 5, 1, 1);
      List<Optional<String>> after = whyNeeded(story, 12, 1, 1);
      story.at(9, () -> {
        assertThat(during.get(0)).get().asString().contains("n2 has a state machine");
        assertThat(n1.process().warning()).get().asString().contains("only n1 can answer");
        assertThat(n1.process().membershipStatus().tolerance().orElseThrow().smallestLoss())
            .containsExactly(n1.id());
      });
      story.at(13.5, () -> {
        assertThat(after).containsExactly(Optional.empty());
        assertThat(n1.process().warning()).isEmpty();
      });
    });
  }

  @Test
  void oneServingReplicaThatStaysIsEnoughAndALaggingNodeCanTell() {
    run("multi-paxos", 9, story -> {
      hang(story, 2, 6, 2);
      List<Optional<String>> answer = whyNeeded(story, 7, 2, 1);
      story.at(7.5, () -> {
        assertThat(story.node(2).process().problem()).isPresent();
        assertThat(answer).containsExactly(Optional.empty());
        assertThat(story.node(1).process().warning()).isEmpty();
      });
    });
  }

  @Test
  void aRebuildThatWaitsForTheStateMachineSaysSo() {
    run("multi-paxos", 12, story -> {
      SimulatedNode n2 = story.node(2);
      hang(story, 2, 7, 2);
      story.at(3, () -> n2.event(
          () -> n2.core().rebuild().from(story.node(1).id(), last -> {}, failure -> {})));
      story.at(8.5, () -> assertThat(n2.process().problem()).get().asString()
          .contains("is being rebuilt from n1", "the state machine of this node is"));
      story.at(11.5, () -> assertThat(n2.process().problem()).isEmpty());
    });
  }

  @Test
  void aMoveToNewNodesWaitsForEachOfTheirStateMachines() {
    run("multi-paxos", 64, story -> {
      hang(story, 1, 45, 4, 5);
      hang(story, 1, 60, 6);
      List<ChangeOutcome> outcome = move(story);
      story.at(60.5, () -> assertThat(story.node(1).process().membershipStatus().change())
          .get().asString().contains("n6 has a state machine").doesNotContain("n5 has"));
      story.at(63.5,
          () -> assertThat(outcome).singleElement().isInstanceOf(ChangeOutcome.Active.class));
    });
  }

  private static List<ChangeOutcome> move(Story story) {
    return story.change(2, 1, new Change.SetMembers(
        IntStream.of(4, 5, 6).mapToObj(i -> Seat.parse("n" + i + "@n" + i + ":1")).toList()));
  }

  @Test
  void newNodesCatchUpAlthoughTheLoadKeepsAllStateMachinesBusy() {
    run("multi-paxos", 46, 0, 200, story -> {
      story.at(0.001, () -> IntStream.rangeClosed(1, 6)
          .forEach(i -> story.node(i).speed().commandsTake(40 * EventSimulator.MILLI)));
      story.at(1, () -> IntStream.range(0, 30).forEach(i -> keepSubmitting(story, i % 3)));
      hang(story, 1, 15, 4, 5, 6);
      List<ChangeOutcome> outcome = move(story);
      story.at(44,
          () -> assertThat(outcome).singleElement().isInstanceOf(ChangeOutcome.Active.class));
    });
  }

  @Test
  void aReplicaCatchesUpAfterAPauseAlthoughTheLoadKeepsAllStateMachinesBusy() {
    run("multi-paxos", 46, 0, 200, story -> {
      keepBusy(story, 40, 40, 40);
      hang(story, 3, 6, 3);
      story.at(9, () -> assertThat(story.node(3).process().problem()).isPresent());
      story.at(44, () -> assertThat(story.node(3).process().problem()).isEmpty());
    });
  }

  @Test
  void aReplicaThatIsSlowerDoesNotSlowDownTheOthers() {
    run("multi-paxos", 46, 0, 200, story -> {
      keepBusy(story, 40, 40, 60);
      long[] before = new long[1];
      story.at(10, () -> before[0] = story.workload.acknowledged());
      story.at(40, () -> assertThat(story.workload.acknowledged() - before[0])
          .as("of 750 that a state machine can apply").isGreaterThan(700));
    });
  }

  /** Each command takes so many milliseconds at n1, n2 and n3. The callers are at n1 and n2. */
  private static void keepBusy(Story story, int... millis) {
    story.at(0.001, () -> IntStream.range(0, millis.length)
        .forEach(i -> story.node(i + 1).speed().commandsTake(millis[i] * EventSimulator.MILLI)));
    story.at(1, () -> IntStream.range(0, 30).forEach(i -> keepSubmitting(story, i % 2)));
  }

  private static void keepSubmitting(Story story, int index) {
    story.workload.submitter(index).submitBeyondWindow(1, outcome -> {
      if (story.now() < 45) {
        story.at(story.now() + 0.1, () -> keepSubmitting(story, index));
      }
    });
  }

  @Test
  void aLeaderThatHangsAfterItsFirstWorkIsStillReplacedInSeconds() {
    run("multi-paxos", 48, story -> {
      List<SimulatedNode> leaders = new ArrayList<>();
      giveEachLeaderWork(story, 2, leaders);
      story.at(42, () -> {
        assertThat(leaders).hasSize(3);
        leaders.get(2).speed().hang(5 * SECOND);
      });
      story.at(45.9, () -> assertThat(leaders).hasSize(4));
    });
  }

  /** The successor asks for the lease with its next heartbeat. */
  @ParameterizedTest
  @ValueSource(ints = {470, 530, 610})
  void theWorkOfALeaderEndsAlsoIfItCatchesUpBeforeTheNextHasTheLease(int beatMillis) {
    Story story = new Story(plot -> {
      List<Boolean> finished = new ArrayList<>();
      workWhileLeading(plot, 6, finished);
      plot.at(24, () -> assertThat(finished).containsExactly(false, true));
    });
    Variants variants = new Variants();
    Variant leased = variants.electing(variants.multiPaxos(), "lease")
        .with("synod.election.heartbeat", Duration.ofMillis(beatMillis))
        .with("synod.election.timeout", Duration.ofSeconds(2))
        .with("synod.election.lease", Duration.ofSeconds(3));
    SimulationReport report = Simulation.of(leased).nodes(3).seconds(25).faults(Set.of())
        .load(2, 200).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  /** Each leader hangs for 3.5 s, but only while it leads, until one has got through that. */
  private static void workWhileLeading(Story story, double from, List<Boolean> finished) {
    Supplier<Optional<SimulatedNode>> next =
        () -> IntStream.of(1, 2, 3).mapToObj(story::node).filter(SimulatedNode::leading).findAny();
    story.when(from, () -> next.get().isPresent(), () -> {
      SimulatedNode leader = next.get().orElseThrow();
      double end = story.now() + 3.5;
      leader.speed().hang(60 * SECOND);
      story.when(story.now(), () -> !leader.leading() || story.now() >= end, () -> {
        leader.speed().heal();
        finished.add(leader.leading());
        if (!leader.leading()) {
          workWhileLeading(story, story.now(), finished);
        }
      });
    });
  }

  private static void giveEachLeaderWork(Story story, double from, List<SimulatedNode> leaders) {
    Supplier<Optional<SimulatedNode>> next = () -> IntStream.of(1, 2, 3).mapToObj(story::node)
        .filter(node -> node.leading() && (leaders.isEmpty()
            || node != leaders.get(leaders.size() - 1))).findFirst();
    story.when(from, () -> next.get().isPresent(), () -> {
      SimulatedNode leader = next.get().orElseThrow();
      leaders.add(leader);
      if (leaders.size() < 4) {
        leader.speed().hang(6 * SECOND);
        giveEachLeaderWork(story, story.now() + 1, leaders);
      }
    });
  }
}
