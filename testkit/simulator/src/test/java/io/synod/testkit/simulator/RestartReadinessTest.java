package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling restart stops the next member as soon as the last one has no problem. */
@Tag("simulation")
class RestartReadinessTest {
  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos"})
  void aRestartedMemberThatFollowsALeaderIsNotReadyBeforeItMayVote(String variant) {
    Story story = new Story(plot -> {
      plot.at(1, plot.node(3)::crash);
      plot.at(1.5, () -> plot.links.cut(new LinkSet().addBoth(follower(plot).index(), 2)));
      plot.at(2, plot.node(3)::start);
      plot.at(3.5, () -> {
        assertThat(plot.node(3).process().leader()).isPresent();
        assertThat(plot.node(3).process().problem().orElse(""))
            .contains("n3 has restarted", follower(plot).id().name());
      });
      plot.at(4.5, () -> assertThat(plot.node(3).process().problem()).isEmpty());
    });
    run(variant, 5, story);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "witness", "vertical-paxos", "disk-paxos"})
  void theNextMemberCanStopWhenTheRestartedOneIsReady(String variant) {
    run(variant, 8, new Story(plot -> restart(plot, () -> {
      assertThat(role(plot)).isNotEqualTo(Role.LEARNER);
      plot.node(1).crash();
      long applied = plot.node(2).applied();
      plot.at(7.9, () -> assertThat(plot.node(2).applied()).isGreaterThan(applied + 10));
    })));
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos"})
  void aLearnerOfTheOperatorIsReadyWhenItHasCaughtUp(String variant) {
    run(variant, 6, new Story(plot -> {
      Seat learner = Seat.parse("n2@n2:1=learner");
      plot.change(0.5, 1, new Change.Replace(learner.id(), learner));
      restart(plot, () -> assertThat(role(plot)).isEqualTo(Role.LEARNER));
    }));
  }

  @Test
  void aProposerWithANewStoreNeverLooksHealthy() {
    run("disk-paxos", 3, new Story(plot -> plot.at(1, () -> {
      SimulatedNode node = follower(plot);
      plot.passives.known().forEach(disk -> plot.passives.cut(disk, node.id()));
      emptied(node);
      plot.at(2.5, () -> assertThat(node.process().problem().orElse("")).contains("is new"));
    })));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aLeaderThatLeavesChoosesASuccessorThatHasAVote(int lost) {
    run("multi-paxos", 5, new Story(plot -> {
      plot.n1Leads();
      for (int i = 0; i < 3; i++) { // so that the election does not prefer it anyway
        plot.at(0.4 + 0.2 * i, plot.node(5 - lost)::crash);
        plot.at(0.45 + 0.2 * i, plot.node(5 - lost)::start);
      }
      plot.at(1.5, () -> emptied(plot.node(lost)));
      plot.at(2, () -> plot.workload.idle(true));
      List<ChangeOutcome> outcome = plot.change(3, 1, new Change.Remove(plot.node(1).id()));
      plot.at(4.9, () ->
          assertThat(outcome).singleElement().isInstanceOf(ChangeOutcome.Active.class));
    }));
  }

  @Test
  void aWrongAddressForTheLeaderIsRefusedWithThatAddress() {
    run("multi-paxos", 13, new Story(plot -> {
      plot.n1Leads();
      Seat wrong = Seat.parse("n1@elsewhere:1");
      List<ChangeOutcome> outcome = plot.change(1, 2, new Change.Replace(wrong.id(), wrong));
      plot.at(12.9, () -> assertThat(outcome).singleElement()
          .isInstanceOf(ChangeOutcome.Refused.class).asString().contains("at elsewhere:1"));
    }));
  }

  /** Its timers may always fire too long after a message for it to count them as answers. */
  @ParameterizedTest
  @ValueSource(doubles = {5.02, 5.07})
  void anEmptiedLearnerThatIsNoFounderRejoinsAnIdleCluster(double restart) {
    Story story = new Story(plot -> {
      plot.change(1, 1, new Change.Add(Seat.parse("n4@n4:1=learner")));
      plot.at(3, () -> plot.workload.idle(true));
      plot.at(restart, () -> plot.restartEmpty(4));
      plot.at(9.9, () -> {
        assertThat(plot.node(4).process().problem()).isEmpty();
        plot.workload.idle(false);
      });
    });
    Variants variants = new Variants();
    SimulationReport report = Simulation.of(variants.electing(variants.multiPaxos(), "fixed"))
        .nodes(3).candidates(4).seconds(11).faults(Set.of()).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static void emptied(SimulatedNode node) {
    node.crash();
    node.disk().wipe();
    node.asNewIncarnation();
    node.start();
  }

  private static SimulatedNode follower(Story plot) {
    return plot.node(plot.node(1).trusts(plot.node(1).id()) ? 2 : 1);
  }

  private static Role role(Story plot) {
    return plot.members(2).member(plot.node(2).id()).orElseThrow().role();
  }

  /** n2 misses two seconds, and copies them slowly. It must have them when it is ready. */
  private static void restart(Story plot, Runnable whenReady) {
    plot.at(1, plot.node(2)::crash);
    plot.at(3, () -> {
      long missed = plot.node(1).applied();
      plot.links.narrow(0, 1, 50_000);
      plot.links.narrow(2, 1, 50_000);
      plot.node(2).start();
      assertThat(plot.node(2).applied()).isLessThan(missed);
      plot.when(3, () -> plot.node(2).process().problem().isEmpty(), () -> {
        assertThat(plot.node(2).applied()).isGreaterThanOrEqualTo(missed);
        whenReady.run();
      });
    });
  }

  private static void run(String variant, int seconds, Story story) {
    SimulationReport report = Simulation.of(new Variants().named(variant)).nodes(3).seconds(seconds)
        .faults(EnumSet.noneOf(FaultKind.class)).load(1, 100).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }
}
