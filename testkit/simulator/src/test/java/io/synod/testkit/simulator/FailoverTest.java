package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReadMode;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ChangePlanner;
import io.synod.reconfig.change.PlanInput;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon the service goes on after a failure, in virtual time, and when it stays as it is. */
@Tag("simulation")
class FailoverTest {
  private static final String MULTI = "multi-paxos";
  private static final String CHEAP = "cheap-paxos";
  private static final String VERTICAL = "vertical-paxos";
  /** A pause with which the programs at the nodes submit nothing in a run. */
  private static final int NEVER_MILLIS = 1_000_000;
  private static final Variants VARIANTS = new Variants();

  private int valuesToN3;

  /** What a run has needed after the start of the cluster. */
  private record Changes(int elections, int eras) {}

  private Changes run(Variant variant, int clients, boolean refusing, Consumer<Story> plot) {
    boolean two = variant.name().equals(VERTICAL) || variant.name().equals(Variants.WITNESS);
    return run(Simulation.of(variant).nodes(two ? 2 : 3), clients, refusing, plot);
  }

  private Changes run(Simulation cluster, int clients, boolean refusing, Consumer<Story> plot) {
    Set<Ballot> leaderships = new TreeSet<>();
    Set<Era> eras = new TreeSet<>();
    Set<Ballot> atStart = new TreeSet<>();
    Story story = new Story(told -> {
      told.at(2, () -> atStart.addAll(leaderships));
      told.links.refusing(refusing);
      told.n1Leads();
      plot.accept(told);
    });
    Observer requests = new Observer() {
      @Override
      public void sent(NodeRun from, NodeId to, Message message) {
        if (message instanceof Accept && to.equals(NodeId.of("n3"))) {
          valuesToN3++;
        } else if (message instanceof StartBallot start) {
          Ballot ballot = start.phase1c().ballot();
          leaderships.add(new Ballot(ballot.n(), ballot.proposer(), 0));
          eras.add(start.phase1c().era());
        }
      }
    };
    SimulationReport report = cluster.seconds(9)
        .faults(Set.of()).load(clients, clients == 0 ? NEVER_MILLIS : 40)
        .observe(requests).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
    return new Changes(leaderships.size() - atStart.size(), eras.size() - 1);
  }

  private static int leader(Story story) {
    return IntStream.of(1, 2, 3).filter(node -> story.node(node).leading()).findFirst()
        .orElseThrow();
  }

  private static int other(int node) {
    return node == 1 ? 2 : 1;
  }

  /** A write at that time, which opens a session, takes between so many seconds. */
  private static void pauses(Story story, int node, double at, double least, double most) {
    List<Long> sessions = new ArrayList<>();
    story.at(at, () -> story.node(node).event(() -> story.node(node).machine()
        .openSession(1, sessions::add)));
    story.at(at + least, () -> assertThat(sessions).as("after %s s", least).isEmpty());
    story.at(at + most, () -> assertThat(sessions).as("after %s s", most).singleElement()
        .matches(session -> session > 0));
  }

  private static Consumer<Story> crash(boolean ofLeader, double least, double most) {
    return story -> story.at(4, () -> {
      int leader = leader(story);
      int victim = ofLeader ? leader : other(leader);
      story.node(victim).crash();
      pauses(story, other(victim), 4.001, least, most);
    });
  }

  @ParameterizedTest
  @CsvSource({"multi-paxos, true", "paxos, true", "cheap-paxos, true", "cheap-paxos, false",
      "witness, true", "witness, false", "vertical-paxos, true", "vertical-paxos, false",
      "disk-paxos, true", "diskless, true"})
  void nobodyWaitsForATimeOutIfTheFailedNodeRefusesConnections(String variant, boolean ofLeader) {
    run(VARIANTS.named(variant), 0, true,
        crash(ofLeader, 0, variant.equals(VERTICAL) ? 0.2 : 0.12));
  }

  @ParameterizedTest
  @CsvSource({"cheap-paxos, true", "cheap-paxos, false", "vertical-paxos, true",
      "vertical-paxos, false"})
  void aSilentMainAcceptorCostsLittleMoreThanAnElection(String variant, boolean ofLeader) {
    run(VARIANTS.named(variant), 0, false, crash(ofLeader, 0.2, 0.48));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailureTimeOutThatIsSetIsWaitedFor(boolean refusing) {
    run(VARIANTS.named(VERTICAL).with(ChangeSettings.MASTER_FAILURE_TIMEOUT, Duration.ofSeconds(1)),
        0, refusing, crash(false, 0.85, 1.3));
  }

  @Test
  void aPlanAllowsTheFailoverByHandThatAMasterCanDecide() {
    run(VARIANTS.named(VERTICAL).with(ChangeSettings.MASTER_FAILURE_TIMEOUT, Duration.ZERO),
        0, true, story -> story.at(4, () -> {
          int leader = leader(story);
          SimulatedNode lost = story.node(other(leader));
          lost.crash();
          story.at(7, () -> assertThat(refusals(story.node(leader), new Change.Remove(lost.id())))
              .isEmpty());
        }));
  }

  @Test
  void aPlanDoesNotCountOnALeaderThatCannotFinishPhase1() {
    Variant writesAlone = VARIANTS.named(MULTI + "+flexible:write=1");
    run(VARIANTS.with(writesAlone, "synod.election.confirm", "self"), 3, true,
        story -> story.at(4, () -> {
          SimulatedNode lost = story.node(leader(story));
          lost.crash();
          story.at(7, () -> assertThat(IntStream.of(1, 2, 3).mapToObj(story::node)
              .filter(SimulatedNode::up).map(node -> refusals(node, new Change.Remove(lost.id()))))
              .allMatch(said -> said.toString().contains("the service has stopped")));
        }));
  }

  private static List<String> refusals(SimulatedNode at, Change change) {
    PlanInput facts = at.core().report().planInput(at.core().members().status());
    ChangePlanner.Places none = new ChangePlanner.Places() {
      @Override
      public Optional<String> refused(Member member) {
        return Optional.empty();
      }

      @Override
      public boolean confirmsRestart(Member member) {
        return false;
      }
    };
    return new ChangePlanner(at.core().members().coordinator().rules(), none, facts)
        .plan(change.applyTo(facts.status().configuration())).refusals();
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, VERTICAL})
  void anAcceptorThatNoWriteWaitsForKeepsItsVoteOverAQuickRestart(String variant) {
    run(VARIANTS.named(variant), 0, true, story -> story.at(4, () -> {
      int leader = leader(story);
      story.node(other(leader)).crash();
      story.at(4.6, story.node(other(leader))::start);
      story.at(8, () -> assertThat(story.node(leader).eras().active()).isEqualTo(Era.ZERO));
    }));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "230, false"})
  void anAcceptorThatHasShownShortPausesKeepsItsVoteOverALongerOne(long before, boolean loses) {
    run(VARIANTS.named(VERTICAL), 0, false, story -> story.at(4, () -> {
      int leader = leader(story);
      SimulatedNode slow = story.node(other(leader));
      slow.pause(before * EventSimulator.MILLI);
      story.at(5, () -> slow.pause(460 * EventSimulator.MILLI));
      pauses(story, leader, 5.001, 0.2, 0.6);
      story.at(8, () -> assertThat(story.node(leader).eras().active().number() > 0)
          .isEqualTo(loses));
    }));
  }

  @Test
  void anAcceptorThatHasStoodStillForSecondsKeepsItsVoteOverAShorterPause() {
    Changes changes = run(VARIANTS.named(VERTICAL), 0, false, story -> story.at(2.5, () -> {
      int leader = leader(story);
      SimulatedNode slow = story.node(other(leader));
      slow.pause(1_500 * EventSimulator.MILLI);
      story.at(7, () -> slow.pause(850 * EventSimulator.MILLI));
      pauses(story, leader, 7.001, 0, 1);
    }));
    assertThat(changes.eras()).as("one suspension and one return").isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {MULTI, CHEAP, VERTICAL})
  void aNewLeaderWaitsForAReadLeaseAndNoLonger(String variant) {
    run(VARIANTS.named(variant), 0, true, story -> {
      story.at(3.98, () -> {
        SimulatedNode leader = story.node(leader(story));
        leader.event(
            () -> leader.machine().read(ReadMode.LEASE, InstanceId.NONE, null, outcome -> {}));
      });
      crash(true, 0.47, 0.65).accept(story);
    });
  }

  @Test
  void oneLinkThatRefusesConnectionsDeposesNoLeader() {
    run(VARIANTS.named(MULTI), 3, true, story -> story.at(3, () -> {
      int leader = leader(story);
      story.links.cutBoth(leader - 1, other(leader) - 1);
      IntStream.range(1, 100).forEach(step ->
          story.at(3 + step * 0.05, () -> assertThat(story.node(leader).leading()).isTrue()));
    }));
  }

  @ParameterizedTest
  @CsvSource({"vertical-paxos, 3, true", "vertical-paxos, 3, false", "cheap-paxos, 5, true"})
  void oneBrokenLinkDeposesNoLeaderThatAThirdMainAcceptorHears(
      String variant, int nodes, boolean refusing) {
    Changes changes = run(Simulation.of(VARIANTS.named(variant)).nodes(nodes), 1, refusing,
        story -> story.at(3, () -> {
          int leader = leader(story);
          story.links.cutBoth(leader - 1, other(leader) - 1);
          pauses(story, leader, 6.001, 0, 0.1);
          story.at(7, story.links::heal);
        }));
    assertThat(changes.elections()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, true", "0, false", "1, false"})
  void aFlappingLinkCostsNoVoteOfAnAcceptorThatAThirdOneHears(int follower, boolean refusing) {
    Changes changes = run(Simulation.of(VARIANTS.named(VERTICAL)).nodes(3), 3, refusing,
        story -> IntStream.range(0, 4).forEach(flap -> {
          story.at(3 + flap, () -> story.links.cutBoth(
              leader(story) - 1, (leader(story) + follower) % 3));
          story.at(3.6 + flap, story.links::heal);
        }));
    assertThat(changes).isEqualTo(new Changes(0, 0));
  }

  @ParameterizedTest
  @CsvSource({"true, true, 0.2", "false, true, 0.2", "true, false, 0.48", "false, false, 0.48"})
  void aThirdAcceptorDoesNotDelayTheSuspensionOfOneThatHasFailed(
      boolean ofLeader, boolean refusing, double most) {
    run(Simulation.of(VARIANTS.named(VERTICAL)).nodes(3), 0, refusing, crash(ofLeader, 0, most));
  }

  /** The first flap looks like a failure. A leader that the master refuses tries again at once. */
  @ParameterizedTest
  @CsvSource({"multi-paxos, 0, 0", "cheap-paxos, 1, 0", "vertical-paxos, 2, 2"})
  void aFlappingLinkCostsAtMostOneFailoverWithOrWithoutHints(
      String name, int elections, int eras) {
    Consumer<Story> flapping = story -> IntStream.range(0, 6).forEach(flap -> {
      story.at(3 + 0.8 * flap, () -> story.links.cutBoth(0, 1));
      story.at(3.45 + 0.8 * flap, story.links::heal);
    });
    Variant variant = VARIANTS.named(name);
    Variant patient = variant.with(ChangeSettings.CHEAP_FAILURE_TIMEOUT, Duration.ofSeconds(1))
        .with(ChangeSettings.MASTER_FAILURE_TIMEOUT, Duration.ofSeconds(1));

    Changes without = run(patient, 3, false, flapping);
    Changes with = run(variant, 3, true, flapping);
    assertThat(List.of(without.elections(), with.elections())).allMatch(n -> n <= elections);
    assertThat(with.eras() - without.eras()).isEqualTo(eras);
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, Variants.WITNESS, VERTICAL})
  void twoNodesWhoseLinkRefusesConnectionsSettleOnOneLeader(String variant) {
    run(VARIANTS.named(variant), 3, true, story -> {
      story.at(3, () -> story.links.cutBoth(0, 1));
      story.at(6, () -> {
        int leader = leader(story);
        pauses(story, leader, 6.001, 0, 0.1);
        IntStream.range(1, 50).forEach(step -> story.at(6 + step * 0.05, () -> assertThat(
            IntStream.of(1, 2).filter(node -> story.node(node).leading())).containsOnly(leader)));
      });
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {MULTI, CHEAP, Variants.WITNESS, VERTICAL})
  void aLinkThatRefusesBrieflyCostsNoVoteAndIsBelievedOnlyOnce(String variant) {
    run(VARIANTS.named(variant), 0, true, story -> {
      IntStream.range(3, 8).forEach(second -> {
        story.at(second, () -> story.links.cutBoth(0, 1));
        story.at(second + 0.045, story.links::heal);
      });
      story.at(3.9, () -> {
        int leader = leader(story);
        IntStream.range(0, 400).forEach(step -> story.at(4 + step * 0.01, () -> assertThat(
            IntStream.of(1, 2).filter(node -> story.node(node).leading())).containsOnly(leader)));
      });
      story.at(8, () -> assertThat(story.node(1).eras().active()).isEqualTo(Era.ZERO));
    });
  }

  @Test
  void theHintAboutANodeThatHasRestartedIsBelievedAgain() {
    run(VARIANTS.named(VERTICAL), 0, true, story -> {
      story.at(1, () -> {
        SimulatedNode node = story.node(other(leader(story)));
        node.crash();
        story.at(1.2, node::start);
      });
      crash(false, 0, 0.2).accept(story);
    });
  }

  @Test
  void anAuxiliaryThatIsDownIsNotCalledInTheNextBallot() {
    run(VARIANTS.named(CHEAP), 3, true, story -> story.at(3, () -> {
      int leader = leader(story);
      valuesToN3 = 0;
      story.node(3).crash();
      IntStream.of(1, 2).forEach(node -> story.node(node).refusedBy(story.node(3).id()));
      story.change(4, leader, new Change.Mode(ConsensusMode.CLASSIC));
      story.at(8, () -> assertThat(valuesToN3).isZero());
    }));
  }
}
