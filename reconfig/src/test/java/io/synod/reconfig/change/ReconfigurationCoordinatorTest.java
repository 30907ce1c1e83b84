package io.synod.reconfig.change;

import static io.synod.api.membership.ChangeOutcome.Refused.Kind.BUSY;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static io.synod.testkit.fake.LayerHarness.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.transport.PeerAddress;
import io.synod.quorum.FlexiblePlugin;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.log.LogReconfigPlugin;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.FakeElection;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.Majorities;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change of members is completed, or refused with a reason and without an effect. */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
class ReconfigurationCoordinatorTest {
  private static final Era ONE = new Era(1);
  private static final Incarnation FOUND = new Incarnation(2);
  private static final Incarnation WIPED = new Incarnation(22);
  private static final Incarnation FOURTH = new Incarnation(4);
  private static final Configuration WANTED = LayerHarness.members("n1", "n2", "n4");
  private static final Settings SETTINGS = Settings.DEFAULTS
      .with(ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofSeconds(1))
      .with(FlexiblePlugin.READ, 1).with(FlexiblePlugin.WRITE, 1);

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final FakeElection election = new FakeElection();
  private final NodeContext context = harness.context(SETTINGS);
  private final ConfigurationSource configurations = new LogReconfigPlugin().create(context);
  private final Map<NodeId, Incarnation> seenStores = new TreeMap<>(Map.of(N2, FOUND));
  private final List<ChangeOutcome> outcomes = new ArrayList<>();
  private Ballot ballot = new Ballot(1, N1, 0);
  private final List<NodeId> leftBehind = new ArrayList<>();
  private Map<NodeId, PeerAddress> addresses;
  private ActiveConfiguration tracker;
  private ReconfigurationCoordinator reconfiguration;

  @BeforeEach
  void leading() {
    tracker =
        new ActiveConfiguration(context, configurations, broadcast, () -> seenStores, id -> false,
            book -> addresses = book, PassiveAcceptors.NONE);
    tracker.start();
    reconfiguration = reconfiguration(context);
    broadcast.leading(true);
    broadcast.decided(9);
    broadcast.heard(N2, 9, FOUND, Era.ZERO);
    broadcast.heard(N3, 9, new Incarnation(3), Era.ZERO);
  }

  private ReconfigurationCoordinator reconfiguration(NodeContext withTimeout) {
    FlexiblePlugin flexible = new FlexiblePlugin();
    return Coordinators.of(
        withTimeout,
        new ProtocolStack(
            withTimeout, true, true,
            configuration -> configuration.quorum().equals(flexible.name())
                ? flexible.create(configuration.acceptors(), SETTINGS)
                : Majorities.of(context).apply(configuration.quorum().equals("own")
                    ? configuration.quorum("majority") : configuration),
            configurations, null, null, BallotOnly.of(() -> ballot), election, broadcast, null,
            null),
        tracker, leftBehind::contains);
  }

  private void change(Configuration wanted) {
    reconfiguration.change(Era.ZERO, wanted, outcomes::add);
    harness.advance(100);
  }

  private void activate(Era era, Configuration configuration) {
    configurations.activate(era, configuration);
    tracker.activated(era, configuration);
  }

  private String refusal() {
    assertThat(outcomes).hasSize(1);
    assertThat(broadcast.changes()).as("nothing was proposed").isEmpty();
    assertThat(broadcast.joiningNodes()).as("nobody is told of decisions for it").isEmpty();
    assertThat(configurations.latestDecided()).isEqualTo(Era.ZERO);
    return ((ChangeOutcome.Refused) outcomes.get(0)).reason();
  }

  /** What was proposed is chosen. */
  private Configuration chosen() {
    assertThat(broadcast.changes()).hasSize(1);
    Reconfigure proposed = broadcast.changes().get(0);
    configurations.decided(proposed.encode());
    return proposed.configuration();
  }

  private void recorded(NodeId id, Incarnation store) {
    broadcast.heard(id, 9, store, ONE);
    harness.advance(100);
  }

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
  void aLeavingLeaderFirstTransfersLeadership() {
    broadcast.heard(N2, 7, FOUND, Era.ZERO);
    broadcast.heard(N3, 9, new Incarnation(3), Era.ZERO);
    change(LayerHarness.members("n2", "n3"));
    assertThat(outcomes).containsExactly(new ChangeOutcome.NotLeader(Optional.of(N3)));
    assertThat(election.preferred()).contains(N3);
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
  void aNewMemberThatDoesNotCatchUpIsRefused() {
    broadcast.heard(N4, 8, FOURTH, Era.ZERO);
    change(WANTED);
    harness.advance(1000);
    assertThat(refusal()).isEqualTo("not in time: waiting for new members to catch up:"
        + " n4 has learned up to instance 8 of 9");
  }

  @Test
  void aNewMemberCanJoinWhileTheLogGrows() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    reconfiguration.change(Era.ZERO, WANTED, outcomes::add);
    for (int i = 10; i < 40; i++) {
      broadcast.decided(i);
      broadcast.heard(N4, i - 1L, FOURTH, Era.ZERO);
      harness.advance(20);
    }
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void existingMembersNeedNotCatchUp() {
    broadcast.heard(N2, 1, FOUND, Era.ZERO);
    change(LayerHarness.members("n1", "n2"));
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aLearnerIsNotWaitedFor() {
    List<Member> members = new ArrayList<>(THREE.members());
    members.add(new Member(
        N4, Incarnation.FIRST_STORE, URI.create("node://n4:1"), Role.LEARNER));
    change(new Configuration(members, "majority"));
    assertThat(broadcast.changes()).hasSize(1);
  }

  @Test
  void aChangeNamesOnlyTheStoresOfNewMembers() {
    broadcast.heard(N4, 9, FOURTH, Era.ZERO);
    change(WANTED);
    Configuration proposed = chosen();
    assertThat(proposed.member(N4).orElseThrow().incarnation()).isEqualTo(FOURTH);
    assertThat(proposed.member(N2)).isEqualTo(THREE.member(N2));
  }

  @Test
  void theNewStoreOfAMemberIsNamedWhenItHasCaughtUp() {
    broadcast.heard(N2, 8, WIPED, Era.ZERO);
    change(THREE);
    assertThat(broadcast.changes()).as("its new store has not caught up").isEmpty();
    broadcast.heard(N2, 9, WIPED, Era.ZERO);
    harness.advance(20);
    Configuration proposed = chosen();
    assertThat(proposed.member(N2).orElseThrow().incarnation()).isEqualTo(WIPED);
    assertThat(proposed.member(N3)).isEqualTo(THREE.member(N3));
  }

  /** As after the loss of a disk: n2 is to get the vote with the store that answers now. */
  private void replaceN2ByItself() {
    Change change = new Change.Replace(N2, Seat.of(THREE.member(N2).orElseThrow()));
    reconfiguration.change(Era.ZERO, change.applyTo(THREE), outcomes::add);
  }

  @Test
  void aReplacementWaitsForTheNewStore() {
    broadcast.silent(N2);
    replaceN2ByItself();
    harness.advance(500);
    assertThat(outcomes).isEmpty();
    assertThat(broadcast.changes()).as("only the old store was heard, before").isEmpty();
    broadcast.heard(N2, 9, FOUND, Era.ZERO);
    broadcast.speaks(N2);
    harness.advance(100);
    assertThat(broadcast.changes()).as("the old store still answers").isEmpty();
    broadcast.heard(N2, 9, WIPED, Era.ZERO);
    harness.advance(20);
    assertThat(chosen().member(N2).orElseThrow().incarnation()).isEqualTo(WIPED);
  }

  @Test
  void aReplacementByTheSameStoreIsRefused() {
    reconfiguration = reconfiguration(harness.context(
        SETTINGS.with(ChangeSettings.MEMBERSHIP_TIMEOUT, Duration.ofMinutes(5))));
    replaceN2ByItself();
    harness.advance(3_100);
    assertThat(refusal()).isEqualTo("this would change nothing: [n2] answers with the store that"
        + " already has the vote");
  }

  @Test
  void aMemberKeepsItsStoreAtANewAddress() {
    Change change = new Change.Replace(N2, Seat.parse("n2@elsewhere:1"));
    change(change.applyTo(THREE));
    Configuration proposed = chosen();
    assertThat(proposed.member(N2).orElseThrow().displayAddress()).isEqualTo("elsewhere:1");
    assertThat(proposed.member(N2).orElseThrow().incarnation()).isEqualTo(Incarnation.FIRST_STORE);
  }

  @Test
  void aReportFromTheFormerAddressOfAPassiveAcceptorNamesNoStore() {
    NodeId disk = NodeId.of("d1");
    Configuration before = new Change.Add(Seat.parse("d1@disk:///old")).applyTo(THREE);
    tracker.reachable(before);
    broadcast.heard(disk, 0, FOUND, Era.ZERO);
    broadcast.silent(disk);
    assertThat(tracker.store(disk)).contains(FOUND);

    tracker.reachable(new Change.Replace(disk, Seat.parse("d1@disk:///new")).applyTo(before));

    assertThat(tracker.store(disk)).isEmpty();
  }

  @Test
  void anEraWithTheOldStoreIsNotTheReplacement() {
    configurations.decided(new Reconfigure(Era.ZERO, THREE).encode());
    configurations.activate(ONE, configurations.configuration(ONE));
    replaceN2ByItself();
    assertThat(outcomes)
        .containsExactly(new ChangeOutcome.Refused("the last era is 1, not 0", BUSY));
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
