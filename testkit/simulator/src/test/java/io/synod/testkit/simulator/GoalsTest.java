package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Era;
import io.synod.api.model.Role;
import io.synod.testkit.simulator.network.LinkSet;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The members converge on a goal with the candidates n1 to n5; n1 leads at first. */
@Tag("simulation")
class GoalsTest {
  private static final String MULTI = "multi-paxos";
  private static final String CHEAP = "cheap-paxos";
  private static final String VERTICAL = "vertical-paxos";
  private static final Variants VARIANTS = new Variants();

  private static void run(String variant, double seconds, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report = Simulation.of(VARIANTS.named(variant)).nodes(3).candidates(6)
        .seconds(seconds).faults(Set.of()).load(2, 200).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static void want(Story story, double seconds, int acceptors, int... candidates) {
    want(story, seconds, candidates.length == 0 ? MemberGoal.NONE : new MemberGoal(
        IntStream.of(candidates).mapToObj(GoalsTest::seat).toList(), acceptors,
        Duration.ofSeconds(3)));
  }

  private static void want(Story story, double seconds, MemberGoal goal) {
    story.at(seconds, () -> story.node(2).event(
        () -> story.node(2).core().members().goal().want(goal, () -> {}, refusal -> {
          throw refusal;
        })));
  }

  private static Seat seat(int number) {
    return Seat.parse("n" + number + "@n" + number + ":1");
  }

  private static void voters(Story story, double seconds, int at, String expected) {
    story.at(seconds, () -> assertThat(story.members(at).acceptors()).hasToString(expected));
  }

  @Test
  void aRemovedNodeNamesTheCommandForGoals() {
    run(MULTI, 12, story -> {
      want(story, 1, 3, 1, 2, 4);
      story.at(11, () -> assertThat(story.node(3).process().problem()).get().asString()
          .contains("synod members want").doesNotContain("members add"));
    });
  }

  @ParameterizedTest
  @CsvSource({MULTI + ", 3", CHEAP + ", 2", VERTICAL + ", 3"})
  void writesSurviveTheLossOfEachFirstAcceptor(String variant, int acceptors) {
    run(variant, 27, story -> {
      want(story, 1, acceptors, 1, 2, 3, 4, 5);
      story.at(7, story.node(1)::crash);
      story.at(14, story.node(2)::crash);
      voters(story, 20, 4, "[n3, n4, n5]");
      story.at(21, story.node(3)::crash);
      story.decides(4, 24, 26, true);
      story.at(26, () -> assertThat(story.node(4).process().warning()).get().asString()
          .contains("the learner n1 does not answer"));
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {MULTI, VERTICAL})
  void aClusterMovesToCandidatesThatStartLater(String variant) {
    run(variant, 22, story -> {
      IntStream.of(4, 5, 6).forEach(i -> story.at(0.5, story.node(i)::crash));
      want(story, 1, 3, 4, 5, 6);
      story.at(6, () -> assertThat(story.node(1).eras().active()).isEqualTo(Era.ZERO));
      IntStream.of(4, 5, 6).forEach(i -> story.at(6, story.node(i)::start));
      story.at(21, () -> {
        assertThat(story.members(4).ids()).hasToString("[n4, n5, n6]");
        assertThat(story.node(4).core().members().goal().progress().waitsFor()).isEmpty();
      });
    });
  }

  @Test
  void aLearnerStandsInForAnAuxiliaryUntilThatReturns() {
    run(CHEAP, 22, story -> {
      want(story, 1, new MemberGoal(List.of(seat(1), seat(2), seat(3).as(Role.AUXILIARY), seat(4),
          seat(9).as(Role.AUXILIARY)), 2, Duration.ofSeconds(3)));
      story.at(5, story.node(3)::crash);
      voters(story, 11, 1, "[n1, n2, n4]");
      story.at(11, story.node(3)::start);
      voters(story, 21, 1, "[n1, n2, n3]");
      story.at(21, () -> assertThat(story.members(1).learners()).hasToString("[n1, n2, n4]"));
    });
  }

  @ParameterizedTest
  @CsvSource({MULTI + ", 3, 2", CHEAP + ", 2, 7", VERTICAL + ", 3, 7"})
  void aFlappingMemberCausesFewEras(String variant, int acceptors, int eras) {
    run(variant, 50, story -> {
      want(story, 1, acceptors, 1, 2, 3, 4);
      for (int second = 5; second < 45; second += 5) {
        story.at(second, story.node(2)::crash);
        story.at(second + 2.5, story.node(2)::start);
      }
      story.at(49, () ->
          assertThat(story.node(1).eras().active().number()).isLessThanOrEqualTo(eras));
    });
  }

  @Test
  void anAuxiliaryThatTheGoalDoesNotNameGetsItsPlaceBackAfterRestarts() {
    run(CHEAP, 26, story -> {
      want(story, 1, 2, 1, 2, 4);
      story.at(5, story.node(3)::crash);
      voters(story, 11, 1, "[n1, n2, n4]");
      story.powerFails(12);
      IntStream.of(1, 2, 3).forEach(i -> story.at(13, story.node(i)::start));
      voters(story, 25, 1, "[n1, n2, n3]");
      story.at(25, () -> assertThat(story.members(1).learners()).hasToString("[n1, n2, n4]"));
    });
  }

  @ParameterizedTest
  @CsvSource({MULTI + ", 3", CHEAP + ", 2", VERTICAL + ", 3"})
  void aSpareWithAFullDiskGetsNoVote(String variant, int acceptors) {
    run(variant, 14, story -> {
      want(story, 1, acceptors, 1, 2, 3, 4, 5);
      story.at(5, story.node(4).disk()::fillToReserve);
      story.at(6, story.node(2)::crash);
      voters(story, 13, 1, "[n1, n3, n5]");
    });
  }

  @ParameterizedTest
  @CsvSource({MULTI + ", 3", CHEAP + ", 2", VERTICAL + ", 3"})
  void anAcceptorWithAFullDiskIsReplaced(String variant, int acceptors) {
    run(variant, 14, story -> {
      want(story, 1, acceptors, 1, 2, 3, 4);
      story.at(5, story.node(2).disk()::fillToReserve);
      story.decides(1, 6, 7, true);
      voters(story, 13, 1, "[n1, n3, n4]");
    });
  }

  @Test
  void anAcceptorInACrashLoopIsReplaced() {
    run(MULTI, 16, story -> {
      want(story, 1, 3, 1, 2, 3, 4);
      for (int second = 5; second < 14; second++) {
        story.at(second, story.node(2)::crash);
        story.at(second + 0.5, story.node(2)::start);
      }
      voters(story, 15, 1, "[n1, n3, n4]");
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashLoopThatEndsWithAnEmptyDiskDoesNotBarTheVoteForGood(boolean hasGoal) {
    run(MULTI, 25, story -> {
      for (int second = 3; second < 8; second++) {
        story.at(second, story.node(2)::crash);
        story.at(second + 0.3, story.node(2)::start);
      }
      story.at(8, () -> story.restartEmpty(2));
      if (hasGoal) {
        want(story, 1, 3, 1, 2, 3);
      } else {
        story.change(9, 1, new Change.Replace(story.node(2).id(), seat(2)));
      }
      story.at(22, story.node(3)::crash);
      story.decides(1, 23, 24.5, true);
    });
  }

  @Test
  void anAcceptorThatLeadsBetweenItsCrashesIsReplaced() {
    run(MULTI, 23, story -> {
      want(story, 1, 3, 1, 2, 3, 4);
      for (double second = 5; second < 20; second += 2.9) {
        story.at(second, story.node(2)::crash);
        story.at(second + 2, story.node(2)::start);
        story.at(second + 2.5, () -> story.node(1).event(
            () -> story.node(1).core().leadership().request(story.node(2).id())));
      }
      voters(story, 22, 1, "[n1, n3, n4]");
    });
  }

  @Test
  void aLeaderThatIsCutOffWithTheSparesChangesNothing() {
    run(MULTI, 22, story -> {
      want(story, 1, 3, 1, 2, 3, 4, 5);
      LinkSet cut = new LinkSet();
      IntStream.of(0, 3, 4).forEach(i -> cut.addBoth(i, 1).addBoth(i, 2));
      story.at(6, () -> story.links.cut(cut));
      story.decides(2, 12, 14, true);
      story.at(14, story.links::heal);
      story.at(21, () -> assertThat(story.node(1).eras().active().number()).isEqualTo(2));
    });
  }

  @Test
  void membersChangeByHandOnlyWithoutAGoal() {
    run(MULTI, 6, story -> {
      Change add = new Change.Add(Seat.parse("n4@n4:1"));
      want(story, 1, 3, 1, 2, 3);
      List<ChangeOutcome> outcomes = story.change(2, 3, add);
      want(story, 3, 0);
      story.change(4, 3, add);
      story.at(4, () -> assertThat(outcomes).singleElement().asString().contains("members want"));
      voters(story, 5.5, 1, "[n1, n2, n3, n4]");
    });
  }
}
