package io.synod.reconfig.change;

import static io.synod.api.membership.ChangeOutcome.Refused.Kind.BUSY;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.format.Formats;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.message.LinkMessage.Echo;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.Settings;
import io.synod.peers.liveness.LinkWatch;
import io.synod.quorum.FlexiblePlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A change of members is completed, or refused with a reason and without an effect. */
class ReconfigurationCoordinatorTest extends CoordinatorFixture {
  @Test
  void onlyTheLeaderChangesMembers() {
    broadcast.leading(false);
    change(WANTED);
    assertThat(outcomes).containsExactly(new ChangeOutcome.NotLeader(Optional.of(N2)));
    assertThat(harness.timers()).isZero();
  }

  @Test
  void aChangeForAnOlderEraIsRefused() {
    reconfiguration.change(ONE, WANTED, outcomes::add);
    assertThat(refusal()).isEqualTo("the last era is 0, not 1");
  }

  @Test
  void oneChangeAtATime() {
    change(WANTED);
    change(THREE);
    assertThat(outcomes)
        .containsExactly(new ChangeOutcome.Refused("another change is not finished: waiting for new"
            + " members to catch up: no message from n4 yet; 'members cancel' cancels it", BUSY));
    assertThat(broadcast.joiningNodes()).as("the first one goes on").containsExactly(N4);
  }

  @Test
  void aChangeIsRefusedWhileTheLastEraIsNotActive() {
    configurations.decided(new Reconfigure(Era.ZERO, WANTED).encode());
    reconfiguration.change(ONE, THREE, outcomes::add);
    String planned = reconfiguration.objection(THREE).orElseThrow();
    assertThat(outcomes).containsExactly(new ChangeOutcome.Refused(planned, BUSY));
    assertThat(planned).isEqualTo("another change is not finished: era 1 is not active yet; start"
        + " its acceptors, or change to those that have its log");
  }

  @Test
  void quorumsThatDoNotIntersectAreRefused() {
    change(new Configuration(THREE.members(), "flexible"));
    assertThat(refusal()).contains(FlexiblePlugin.READ.key() + " = 1")
        .contains(FlexiblePlugin.WRITE.key() + " = 1");
  }

  @Test
  void anUnknownQuorumSystemIsRefusedByItsName() {
    change(new Configuration(THREE.members(), "oligarchy"));
    assertThat(refusal()).isEqualTo("no quorum system is named oligarchy");
  }

  @Test
  void aNewMemberThatDoesNotReportIsRefused() {
    change(WANTED);
    assertThat(broadcast.joiningNodes()).containsExactly(N4);
    assertThat(outcomes).isEmpty();
    harness.advance(1000);
    assertThat(refusal())
        .isEqualTo("not in time: waiting for new members to catch up: no message from n4 yet");
    assertThat(harness.timers()).as("nobody looks any more").isZero();
  }

  @Test
  void aNewMemberThatIsNotRunningIsRefusedEarly() {
    reconfiguration = reconfiguration(harness.context(
        SETTINGS.with(ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofMinutes(5))));
    change(WANTED);
    harness.advance(9_000);
    assertThat(outcomes).isEmpty();
    harness.advance(2_000);
    assertThat(refusal()).startsWith("no message from n4 at n4:1 for 10 s: a new member")
        .contains("must be running before the change");
  }

  @Test
  void twoMembersAtOneAddressAreRefused() {
    List<Member> members = new ArrayList<>(THREE.members());
    members.add(Member.initial("n5", members.get(1).acceptor().getAuthority()));
    change(new Configuration(members, "majority"));
    assertThat(refusal()).startsWith("n2 and n5 have the same address");
  }

  @Test
  void aChangeWithoutAnAnsweringQuorumIsRefused() {
    broadcast.silent(N2);
    broadcast.silent(N3);
    change(new Configuration(THREE.members(), "majority"));
    harness.advance(1_000);
    assertThat(refusal()).contains("only [n1] answer, which is no quorum");
  }

  @Test
  void aMemberThatOnlyItsHostVouchesForMustAnswerBeforeAChangeNeedsIt() {
    LinkWatch links = LinkWatch.ofNode(context);
    links.start(context, Formats.ofPeers((peer, feature) -> true));
    tracker.detector().records().vouchedBy(N2::equals);
    long askedAt = context.clock().nanos();

    change(LayerHarness.members("n1", "n2"));
    assertThat(broadcast.changes()).as("its host may have just failed").isEmpty();
    links.onMessage(N2, new Echo(askedAt));
    harness.advance(100);

    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aLeavingLeaderFirstTransfersLeadership() {
    broadcast.heard(N2, 7, FOUND, Era.ZERO);
    broadcast.heard(N3, 9, new Incarnation(3), Era.ZERO);
    change(LayerHarness.members("n2", "n3"));
    assertThat(outcomes).containsExactly(new ChangeOutcome.NotLeader(Optional.of(N3)));
    assertThat(election.preferred()).contains(N3);
    assertThat(broadcast.changes()).as("nothing was proposed").isEmpty();
  }

  @Test
  void aLeaderDoesNotLeaveForAChangeThatAKnownDifferenceForbids() {
    compared.earlier = Optional.of("n3 differed");
    compared.now = Optional.of("n3 differs");

    change(LayerHarness.members("n2", "n3"));
    harness.advance(200);

    assertThat(refusal()).isEqualTo("n3 differs; nothing was changed");
    assertThat(election.preferred()).isEmpty();
  }

  @Test
  void aLeaderLeavesIfTheKnownDifferenceIsRepaired() {
    compared.earlier = Optional.of("n3 differed");

    change(LayerHarness.members("n2", "n3"));

    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.NotLeader.class);
    assertThat(broadcast.changes()).as("nothing was proposed").isEmpty();
  }

  @Test
  void aRepeatedRequestWaitsForTheDecidedEra() {
    configurations.decided(
        new Reconfigure(Era.ZERO, LayerHarness.members("n1", "n2", "n3")).encode());
    change(THREE);
    assertThat(outcomes).isEmpty();
    configurations.activate(ONE, configurations.configuration(ONE));
    recorded(N2, FOUND);
    recorded(N3, new Incarnation(3));
    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.Active.class);
    assertThat(broadcast.changes()).as("nothing is proposed again").isEmpty();
  }

  @Test
  void aChangeEndsWhenAWriteQuorumHasRecordedIt() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    Configuration made = chosen();
    harness.advance(100);
    activate(ONE, made);
    recorded(N3, new Incarnation(3));
    assertThat(outcomes).as("n3 is no member; n1 has not forced it yet").isEmpty();
    recorded(N4, FOURTH);
    assertThat(outcomes).as("one of three").isEmpty();
    harness.forced();
    harness.advance(20);
    assertThat(outcomes)
        .containsExactly(new ChangeOutcome.Active(ONE, made, List.of(N3)));
    assertThat(broadcast.joiningNodes()).isEmpty();
    assertThat(harness.timers()).isZero();
  }

  /** All of this happens at the same time, without a timer. */
  @Test
  void aProgressReportContinuesTheChangeAtOnce() {
    broadcast.heard(N4, 8, FOURTH, Era.ZERO);
    reconfiguration.change(Era.ZERO, WANTED, outcomes::add);
    assertThat(broadcast.changes()).as("n4 is behind").isEmpty();
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    reconfiguration.onProgress();
    Configuration made = chosen();
    activate(ONE, made);
    broadcast.heard(N2, 9, FOUND, ONE);
    broadcast.heard(N4, 9, FOURTH, ONE);
    reconfiguration.onProgress();
    assertThat(outcomes).containsExactly(new ChangeOutcome.Active(ONE, made, List.of(N3)));
    assertThat(harness.timers()).isZero();
    reconfiguration.onProgress();
  }

  @Test
  void aChangeThatTooFewMembersRecordIsIndeterminate() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    chosen();
    harness.advance(2000);
    assertThat(outcomes).singleElement().isInstanceOfSatisfying(
        ChangeOutcome.Indeterminate.class,
        i -> assertThat(i.reason()).contains("era 1 is decided"));
    assertThat(harness.timers()).isZero();
  }

  @Test
  void losingLeadershipBeforeTheProposalIsReported() {
    change(WANTED);
    broadcast.leading(false);
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    harness.advance(20);
    assertThat(outcomes).containsExactly(new ChangeOutcome.NotLeader(Optional.of(N2)));
    assertThat(broadcast.changes()).isEmpty();
    assertThat(broadcast.joiningNodes()).isEmpty();
  }

  @Test
  void aProposalThatIsNotDecidedInTimeIsIndeterminate() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    harness.advance(100);
    assertThat(outcomes).as("it may still be chosen").isEmpty();
    harness.advance(1000);
    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.Indeterminate.class);
  }

  @Test
  void aChangeWhoseProposalMayBeLostIsRequestedAgain() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);

    ballot = ballot.nextForSameLeader();
    harness.advance(20);
    assertThat(outcomes).as("the next ballot of the leader has it").isEmpty();
    ballot = new Ballot(3, N1, 0);
    harness.advance(20);

    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.NotLeader.class);
    change(WANTED);
    assertThat(broadcast.changes()).hasSize(2);
  }

  private ChangeRequest automatic(ChangeRequest.Kind kind) {
    return new ChangeRequest() {
      @Override
      public Kind kind() {
        return kind;
      }

      @Override
      public void done(ChangeOutcome outcome) {}
    };
  }

  @Test
  void aSuspensionGoesBeforeAChangeThatIsNotProposed() {
    change(WANTED);
    Configuration without = LayerHarness.members("n1", "n2");

    reconfiguration.change(Era.ZERO, without, automatic(ChangeRequest.Kind.SUSPEND));

    assertThat(chosen()).isEqualTo(without);
    assertThat(outcomes).as("it is repeated").singleElement()
        .isInstanceOf(ChangeOutcome.NotLeader.class);
  }

  @Test
  void aRequestedChangeGoesBeforeARestorationThatIsNotProposed() {
    reconfiguration.change(Era.ZERO, WANTED, automatic(ChangeRequest.Kind.RESTORE));

    change(LayerHarness.members("n1", "n2"));

    assertThat(chosen()).isEqualTo(LayerHarness.members("n1", "n2"));
  }

  @Test
  void aRequestWaitsForAnAutomaticEraThatItsSenderCannotKnow() {
    Configuration without = LayerHarness.members("n1", "n2");
    reconfiguration.change(Era.ZERO, without, automatic(ChangeRequest.Kind.SUSPEND));
    activate(ONE, chosen());
    harness.advance(20);
    change(WANTED);
    assertThat(outcomes).singleElement().isInstanceOf(ChangeOutcome.NotLeader.class);
  }

  @Test
  void aChangeThatNeedsAuxiliariesInEveryQuorumIsRefused() {
    Configuration oneMain = new Change.SetMembers(List.of(Seat.parse("n1@n1:1"),
        Seat.parse("n2@n2:1=auxiliary"), Seat.parse("n3@n3:1=auxiliary"))).applyTo(THREE);

    change(oneMain);

    assertThat(refusal()).startsWith("auxiliaries keep no log");
  }

  @Test
  void aChangeIsRefusedIfAnotherOneIsChosenFirst() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    configurations.decided(new Reconfigure(Era.ZERO, LayerHarness.members("n2", "n3")).encode());
    harness.advance(20);
    assertThat(outcomes).containsExactly(
        new ChangeOutcome.Refused("another change to era 1 was chosen first", BUSY));
  }

  @Test
  void aNewEraDuringCatchUpRefusesTheChange() {
    change(WANTED);
    configurations.decided(new Reconfigure(Era.ZERO, LayerHarness.members("n2", "n3")).encode());
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    harness.advance(20);
    assertThat(outcomes)
        .containsExactly(
            new ChangeOutcome.Refused("another change was decided first, as era 1", BUSY));
    assertThat(broadcast.changes()).isEmpty();
  }

  @Test
  void theSameChangeByAnEarlierLeaderCounts() {
    change(WANTED);
    configurations.decided(new Reconfigure(Era.ZERO, WANTED).encode());
    harness.advance(20);
    assertThat(outcomes).as("not active yet").isEmpty();
    activate(ONE, WANTED);
    harness.forced();
    recorded(N2, FOUND);
    assertThat(outcomes).containsExactly(new ChangeOutcome.Active(ONE, WANTED, List.of(N3)));
    assertThat(broadcast.changes()).isEmpty();
  }

  @Test
  void aProposalThatIsRefusedForNowIsRepeated() {
    broadcast.changes(SubmitResult.CHANGE_IN_PROGRESS);
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    assertThat(outcomes).isEmpty();
    broadcast.changes(SubmitResult.ACCEPTED);
    harness.advance(20);
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aProposalThatIsRefusedForTooLongFails() {
    broadcast.changes(SubmitResult.CHANGE_IN_PROGRESS);
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    harness.advance(1000);
    assertThat(refusal()).isEqualTo("another change did not end in time");
  }

  @Test
  void knownErasAreShown() {
    assertThat(reconfiguration.eras().configurations()).containsEntry(Era.ZERO, THREE);
  }

  @Test
  void aRefusedChangeLeavesNoPassiveAcceptorBehind() {
    reconfiguration.change(Era.ZERO, new Change.Add(Seat.parse("d1@disk:///d1"))
        .applyTo(configurations.activeConfiguration()), outcomes::add);
    assertThat(tracker.hasPassive()).isTrue();

    harness.advance(1_100);

    assertThat(refusal()).contains("d1");
    assertThat(tracker.hasPassive()).isFalse();
  }

  @Test
  void aRefusedMemberLeavesTheAddressBook() {
    change(WANTED);
    assertThat(addresses).containsKey(N4);
    harness.advance(1000);
    assertThat(refusal()).contains("n4");
    assertThat(addresses).containsOnlyKeys(N1, N2, N3);
  }

  @Test
  void aChangeDoesNotCountOnAProcessThatIsLeftBehind() {
    leftBehind.add(N2);
    change(LayerHarness.members("n1", "n2"));
    harness.advance(1000);
    assertThat(refusal()).contains("[n2]");
  }

  @Test
  void aNewMemberThatStartsLateMustStillSayThatItHasThePlugin() {
    reconfiguration = reconfiguration(harness.context(Settings.DEFAULTS));
    change(LayerHarness.members("n1", "n4").quorum("own"));
    harness.advance(6000);
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    harness.advance(1000);
    assertThat(outcomes).as("it has time to answer").isEmpty();
    harness.advance(4000);
    assertThat(refusal()).contains("at n4: no answer whether the quorum plugin own");
  }
}
