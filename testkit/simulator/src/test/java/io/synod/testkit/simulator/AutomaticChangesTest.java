package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.DiskState;
import io.synod.api.membership.Seat;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.storage.DurableRecord;
import io.synod.broadcast.BroadcastSettings;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.network.DelayShape;
import io.synod.testkit.simulator.network.LinkSet;
import io.synod.testkit.simulator.world.EventSimulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cheap Paxos and Vertical Paxos with two main acceptors, n1 and n2, of which n1 leads. */
@Tag("simulation")
class AutomaticChangesTest {
  private static final String CHEAP = "cheap-paxos";
  private static final String WITNESS = "witness";
  private static final String VERTICAL = "vertical-paxos";
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final NodeId N4 = NodeId.of("n4");
  private static final NodeId N5 = NodeId.of("n5");
  private static final Variants VARIANTS = new Variants();

  private final List<DurableRecord> writtenByN3 = new ArrayList<>();

  private void run(String variant, double seconds, Consumer<Story> plot) {
    run(VARIANTS.named(variant), seconds, plot);
  }

  private void run(Variant variant, double seconds, Consumer<Story> plot) {
    Observer records = new Observer() {
      @Override
      public void persisted(NodeRun run, DurableRecord record) {
        if (run.node().equals(N3)) {
          writtenByN3.add(record);
        }
      }
    };
    run(Simulation.of(variant).nodes(variant.name().equals(CHEAP) ? 3 : 2)
        .candidates(5).seconds(seconds).observe(records), plot);
  }

  private static void run(Simulation cluster, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report =
        cluster.faults(EnumSet.noneOf(FaultKind.class)).load(4, 100).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  private static Role role(Story story, NodeId id) {
    return story.members(1).member(id).orElseThrow().role();
  }

  private static Seat seat(NodeId id, Role role) {
    return Seat.parse(id + "@" + id + ":1").as(role);
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void anAcceptorThatFailsDuringItsPromotionIsSuspendedAgain(String variant) {
    run(variant, 11, story -> {
      story.at(2, story.node(2)::crash);
      story.at(5, story.node(2)::start);
      story.when(5, () -> story.isPending(1), story.node(2)::crash);
      story.at(9, () -> {
        assertThat(story.isPending(1)).isFalse();
        assertThat(story.node(1).eras().active().number()).isEqualTo(3);
        assertThat(role(story, N2)).isEqualTo(Role.LEARNER);
      });
      story.decides(1, 9, 10.5, true);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void noMemberIsSafeToStopIfItsSuccessorFailsDuringTheChange(String variant) {
    run(variant, 8, story -> {
      List<ChangeOutcome> outcomes =
          story.change(2, 1, new Change.Replace(N2, seat(N4, Role.ACCEPTOR)));
      story.when(2, () -> story.isPending(1), story.node(4)::crash);
      story.decides(1, 5, 7, true);
      story.at(7, () -> assertThat(outcomes).singleElement().isInstanceOfSatisfying(
          ChangeOutcome.Active.class, active -> assertThat(active.safeToStop()).isEmpty()));
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void aLateNoticeOfAMissingVoteSuspendsNobody(String variant) {
    run(variant, 9, story -> {
      story.at(1, story.node(2)::crash);
      story.at(3, story.node(2)::start);
      story.at(6, () -> story.node(2)
          .leave(story.node(1).id(), new Notice(true, DiskState.GOOD, List.of())));
      story.at(8.5, () -> assertThat(story.node(1).eras().active().number()).isEqualTo(2));
    });
  }

  @Test
  void aChangeWaitsForAFounderThatHasNotMetAllOthers() {
    run(Simulation.of(VARIANTS.named(VERTICAL)).nodes(3).seconds(9), plot -> {
      plot.links.cut(new LinkSet().addBoth(0, 2));
      plot.at(1, plot.node(3)::crash);
      plot.change(4, 2, new Change.Quorum("majority"));
      plot.at(5, plot.links::heal);
      plot.at(5, plot.node(3)::start);
      plot.at(8, () -> {
        assertThat(plot.members(3).quorum()).isEqualTo("majority");
        assertThat(plot.node(3).process().problem()).isEmpty();
      });
    });
  }

  /** n2 has met both others, and leads. A founder that a change names confirms no other one. */
  @Test
  void foundersThatMeetLateAreNotSuspended() {
    run(Simulation.of(VARIANTS.named(VERTICAL)).nodes(3).seconds(7), plot -> {
      plot.links.cut(new LinkSet().addBoth(0, 2));
      plot.at(3, plot.links::heal);
      plot.decides(1, 5, 6, true);
      plot.at(6, () -> assertThat(plot.node(2).eras().active().number()).isZero());
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void oneSideOfACutLinkContinues(String variant) {
    run(variant, 7, story -> {
      story.at(2, () -> story.links.cut(new LinkSet().addBoth(0, 1)));
      story.at(6, () -> assertThat(IntStream.of(1, 2)).anyMatch(n -> story.node(n).leading()
          && story.members(n).members().stream().filter(m -> m.role().leads()).count() == 1));
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void anAcceptorThatIsBackAtOnceWithAnEmptyDiskGetsItsVoteAgain(String variant) {
    run(variant, 9, story -> {
      story.at(2, () -> story.restartEmpty(2));
      story.decides(1, 4, 6, true);
      story.at(8, () -> assertThat(story.members(1)
          .votes(N2, story.node(2).disk().incarnation(), false)).isTrue());
    });
  }

  /** The oracles check that neither of the new stores counts as the first one. */
  @Test
  void twoMembersThatLoseTheirDisksInTurnDoNotConfirmEachOther() {
    run(VERTICAL, 14, story -> {
      story.at(2, () -> story.restartEmpty(2));
      story.at(7, () -> {
        story.node(2).crash();
        story.restartEmpty(1);
        story.node(2).start();
      });
      story.at(8, story.node(1)::crash);
      story.at(8.1, story.node(1)::start);
      story.decides(2, 12, 13.5, true);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS, VERTICAL})
  void aRequestedLearnerStaysOneWhileOthersAreSuspendedAndRestored(String variant) {
    run(variant, 10, story -> {
      story.change(2, 1, new Change.Add(seat(N4, Role.LEARNER)));
      story.at(3, story.node(2)::crash);
      story.at(5.5, story.node(2)::start);
      story.at(9.5, () -> {
        assertThat(role(story, N4)).isEqualTo(Role.LEARNER);
        assertThat(role(story, N2)).isEqualTo(Role.ACCEPTOR);
        assertThat(story.node(1).eras().active().number()).isEqualTo(3);
      });
    });
  }

  @Test
  void anOperatorCanMakeASuspendedMemberALearnerForGood() {
    run(VERTICAL, 10, story -> {
      story.at(2, story.node(2)::crash);
      story.change(5, 1, new Change.SetMembers(
          List.of(seat(NodeId.of("n1"), Role.ACCEPTOR), seat(N2, Role.LEARNER))));
      story.at(6, story.node(2)::start);
      story.at(9.5, () -> assertThat(role(story, N2)).isEqualTo(Role.LEARNER));
    });
  }

  /** Both changes wait for the auxiliary, and the suspension goes first. */
  @Test
  void aSuspensionIsNotTakenForTheRequestedChangeToALearner() {
    run(CHEAP, 10, story -> {
      story.at(2, story.node(2)::crash);
      story.at(2, () -> story.node(3).pause(1500 * EventSimulator.MILLI));
      story.change(2.1, 1, new Change.Replace(N2, seat(N2, Role.LEARNER)));
      story.at(6, story.node(2)::start);
      story.at(9.5, () -> assertThat(role(story, N2)).isEqualTo(Role.LEARNER));
    });
  }

  @Test
  void aDistantMemberGetsItsVoteBackUnderLoad() {
    run(VERTICAL, 12, story -> {
      story.at(2, story.node(2)::crash);
      story.at(5, () -> {
        story.links.shape(DelayShape.CONSTANT);
        story.links.slow(0, 1, 200 * EventSimulator.MILLI);
        story.links.slow(1, 0, 200 * EventSimulator.MILLI);
        story.node(2).start();
      });
      story.at(11.5, () -> assertThat(role(story, N2)).isEqualTo(Role.ACCEPTOR));
    });
  }

  /** The restarted member waits two seconds for the auxiliary before it votes. */
  @Test
  void aMemberGetsItsVoteBackOnlyWhenItCanVote() {
    run(CHEAP, 10, story -> {
      story.at(2, story.node(2)::crash);
      story.at(5, story.node(3)::crash);
      story.at(5, story.node(2)::start);
      story.at(6.5, () -> assertThat(story.node(1).eras().latestDecided().number()).isOne());
      story.at(9, () -> assertThat(role(story, N2)).isEqualTo(Role.ACCEPTOR));
    });
  }

  @Test
  void aMemberThatReportsRarelyIsNotSuspended() {
    run(VARIANTS.named(VERTICAL).with(BroadcastSettings.PROGRESS, Duration.ofSeconds(3)), 8,
        story -> story.at(7.5, () -> assertThat(story.node(1).eras().active().number()).isZero()));
  }

  @ParameterizedTest
  @ValueSource(strings = {CHEAP, WITNESS})
  void aMemberIsSafeToStopWhenItsSlowSuccessorHasTheData(String variant) {
    run(variant, 6, story -> {
      story.at(1, () -> story.links.slow(3, 0, 50 * EventSimulator.MILLI));
      List<ChangeOutcome> outcomes =
          story.change(2, 1, new Change.Replace(N2, seat(N4, Role.ACCEPTOR)));
      story.at(5, () -> assertThat(outcomes).singleElement().isInstanceOfSatisfying(
          ChangeOutcome.Active.class, active -> assertThat(active.safeToStop()).contains(N2)));
    });
  }

  @Test
  void aLeaderThatWasPausedSuspendsNobody() {
    run(VERTICAL, 7, story -> {
      story.at(2, () -> List.of(1, 2).forEach(n -> story.node(n).pause(3 * EventSimulator.SECOND)));
      story.at(6.5, () -> assertThat(story.node(1).eras().latestDecided().number()).isZero());
    });
  }

  @Test
  void aLeavingLeaderWaitsIfAllAcceptorsOfThePendingEraFail() {
    run(VERTICAL, 9, story -> {
      story.change(2, 1, new Change.SetMembers(List.of(seat(N4, Role.ACCEPTOR))));
      story.when(2, () -> story.isPending(1), story.node(4)::crash);
      story.at(5, story.node(4)::start);
      story.decides(4, 7, 8.5, true);
    });
  }

  /** The slow acceptor has the only copy. Without it, no later leader could read the next era. */
  @Test
  void aLeavingLeaderDoesNotRelyOnAnAcceptorThatHasJustFailed() {
    run(VERTICAL, 11, story -> {
      story.change(2, 1,
          new Change.SetMembers(List.of(seat(N4, Role.ACCEPTOR), seat(N5, Role.ACCEPTOR))));
      story.when(2, () -> story.isPending(1), () -> story.node(5).pause(3 * EventSimulator.SECOND));
      story.at(2.7, story.node(4)::crash);
      story.at(4, () -> {
        assertThat(story.node(1).eras().latestDecided().number()).isOne();
        story.node(4).start();
      });
      story.decides(4, 9, 10.5, true);
    });
  }

  @Test
  void anAuxiliaryDeletesItsVotesAndStaysUsableAfterARestart() {
    run(CHEAP, 14, story -> {
      story.at(2, story.node(2)::crash);
      story.at(6, () -> assertThat(writtenByN3).anyMatch(
          record -> record instanceof DurableRecord.Checkpoint last && last.votes().isEmpty()));
      story.at(6, story.node(2)::start);
      story.at(6, story.node(3)::crash);
      story.at(7, story.node(3)::start);
      story.at(9, story.node(1)::crash);
      story.decides(2, 11.5, 13.5, true);
    });
    assertThat(writtenByN3).noneMatch(DurableRecord.Learned.class::isInstance);
  }

  @Test
  void aNewAuxiliaryCopiesNothingUntilItBecomesAMainAcceptor() {
    run(CHEAP, 8, story -> {
      story.change(2, 1, new Change.Replace(N3, seat(N5, Role.AUXILIARY)));
      story.at(4, () -> {
        assertThat(role(story, N5)).isEqualTo(Role.AUXILIARY);
        assertThat(story.node(5).applied()).isZero();
      });
      story.change(4, 1, new Change.Replace(N5, seat(N5, Role.ACCEPTOR)));
      story.decides(5, 6, 7.5, true);
    });
  }

  @Test
  void aFailedAuxiliaryIsNoticedWithinAboutAMinute() {
    run(CHEAP, 71, story -> {
      story.at(2, story.node(3)::crash);
      story.at(66, () -> assertThat(isInReserve(story)).isFalse());
      story.at(66, story.node(3)::start);
      story.at(70, () -> assertThat(isInReserve(story)).isTrue());
    });
  }

  private static boolean isInReserve(Story story) {
    return story.node(1).process().membershipStatus().memberStatuses().stream()
        .anyMatch(status -> status.id().equals(N3) && status.reserve());
  }
}
