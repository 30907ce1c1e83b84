package io.synod.node.store;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.node.peers.PeerNetwork;
import io.synod.quorum.ExplicitPlugin;
import io.synod.quorum.FlexiblePlugin;
import io.synod.quorum.MajorityPlugin;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A new store votes only if no vote of an earlier store with its id can be missed. */
class NewStoreCheckTest {
  private static final Incarnation OTHER = new Incarnation(8);

  private final LayerHarness harness = new LayerHarness();
  private final List<String> reported = new ArrayList<>();
  private Configuration active = harness.context(Settings.DEFAULTS).initialConfiguration();
  private boolean isVoter;

  private NewStoreCheck of(int nodes) {
    return of(nodes, true);
  }

  private static List<NodeId> ids(int nodes) {
    return IntStream.rangeClosed(1, nodes).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  private NewStoreCheck of(int nodes, boolean remembered) {
    return of(new MajorityPlugin().create(ids(nodes), Settings.DEFAULTS), remembered);
  }

  private NewStoreCheck of(QuorumSystem initial, boolean remembered) {
    return new NewStoreCheck(
        harness.context(Settings.DEFAULTS), initial, remembered, () -> active, () -> isVoter,
        PeerNetwork.BY_ID, event -> {
          if (event instanceof StoreEvent.Admitted) {
            reported.add("admitted");
          } else if (event instanceof StoreEvent.Refused refused) {
            reported.add(refused.peer() + " knows " + refused.known());
          } else {
            reported.add("replaced");
          }
        });
  }

  private static void confirm(NewStoreCheck admission, String peer) {
    admission.onMessage(NodeId.of(peer), new KnownStore(STORE, STORE));
  }

  private boolean admitted() {
    harness.forced();
    return reported.contains("admitted");
  }

  @Test
  void aFounderThatWasRemovedIsNotAskedAgain() {
    of(3).start();
    harness.takeSent();
    active = LayerHarness.members("n1", "n2");
    harness.advance(5000);
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::to).containsOnly(N2);
    active = LayerHarness.members("n1", "n4");
    harness.advance(5000);
    assertThat(harness.timers()).isZero();
  }

  @Test
  void aStoreThatAnEraHasNamedIsNotConfirmedAsTheFirst() {
    NewStoreCheck check = of(3);
    check.start();
    isVoter = true;
    confirm(check, "n2");
    confirm(check, "n3");
    assertThat(admitted()).isFalse();
    assertThat(check.result())
        .isEqualTo(new CheckResult.Refused(CheckResult.Reason.NOT_FIRST_STORE));
  }

  @Test
  void aStoreThatHasReplacedAnotherConfirmsNoFirstStore() {
    active = active.members(active.members().stream()
        .map(member -> new Member(member.id(), STORE, member.acceptor(), member.role())).toList());
    NewStoreCheck check = of(3);
    check.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(check.seenStores()).isEmpty();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new KnownStore(OTHER, Incarnation.FIRST_STORE)));
  }

  @Test
  void theNewStoreOfALearnerConfirmsNoFirstStore() {
    NewStoreCheck check = of(3);
    check.start();
    becomeLearner(check);
    check.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(check.seenStores()).isEmpty();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new KnownStore(OTHER, Incarnation.FIRST_STORE)));
  }

  @Test
  void aFirstStoreThatHasBecomeALearnerConfirmsALateFounder() {
    NewStoreCheck check = of(3);
    check.recover(new DurableRecord.StoreConfirmed());
    check.start();
    becomeLearner(check);
    check.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, new KnownStore(OTHER, OTHER)));
  }

  /** Otherwise a peer whose list makes it an acceptor would be told that its own disk is lost. */
  @Test
  void aLearnerOfANewClusterAwaitsFirstStores() {
    active = withThisNodeAsLearner();
    assertThat(of(3).awaitsFirstStoreOf(N2)).isTrue();
  }

  private void becomeLearner(NewStoreCheck check) {
    active = withThisNodeAsLearner();
    check.members(active);
    harness.takeSent();
  }

  private Configuration withThisNodeAsLearner() {
    return active.members(active.members().stream().map(member -> member.id().equals(N1)
        ? new Member(N1, Incarnation.FIRST_STORE, member.acceptor(), Role.LEARNER) : member)
        .toList());
  }

  @Test
  void aStoreThatIsNamedWhileAnAnnouncementWaitsDoesNotConfirmIt() {
    NewStoreCheck check = of(3);
    assertThat(check.awaitsFirstStoreOf(N2)).isTrue();
    active = active.members(active.members().stream()
        .map(member -> new Member(member.id(), STORE, member.acceptor(), member.role())).toList());
    check.meet(N2, new AnnounceStore(OTHER));
    assertThat(check.seenStores()).isEmpty();
  }

  @Test
  void aConfirmedStoreWaitsForItsDisk() {
    NewStoreCheck check = of(3);
    check.start();
    confirm(check, "n2");
    assertThat(check.result())
        .isEqualTo(new CheckResult.Waiting(CheckResult.Reason.FOUNDING, Set.of(N3)));
    confirm(check, "n3");
    assertThat(check.result())
        .isEqualTo(new CheckResult.Waiting(CheckResult.Reason.NOT_ON_DISK, Set.of()));
  }

  @Test
  void ofThreeBothOthersMustConfirm() {
    NewStoreCheck admission = of(3);
    admission.start();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new AnnounceStore(STORE)),
        new LayerHarness.Sent(N3, new AnnounceStore(STORE)));
    confirm(admission, "n2");
    confirm(admission, "n2");
    assertThat(admitted()).as("n1's old store and n3 may have chosen something").isFalse();
    confirm(admission, "n3");
    assertThat(admitted()).isTrue();
    assertThat(harness.timers()).isZero();
  }

  @Test
  void ofFiveThreeOthersMustConfirm() {
    NewStoreCheck admission = of(5);
    admission.start();
    confirm(admission, "n2");
    confirm(admission, "n3");
    assertThat(admitted()).isFalse();
    confirm(admission, "n5");
    assertThat(admitted()).isTrue();
  }

  /** Four would do if no peer could lose its store: two of them could, and two have not met it. */
  @Test
  void ofSevenFiveOthersMustConfirm() {
    NewStoreCheck admission = of(7);
    admission.start();
    List.of("n2", "n3", "n4", "n5").forEach(peer -> confirm(admission, peer));
    assertThat(admitted()).isFalse();
    confirm(admission, "n7");
    assertThat(admitted()).isTrue();
  }

  /** n2 and n3 are a quorum: one of them may be the last that knows an earlier store. */
  @Test
  void halfOfAWriteQuorumIsNotEnough() {
    Settings sets = Settings.DEFAULTS.with(
        ExplicitPlugin.READS, "n2+n3/n2+n5/n1+n3+n4+n5");
    NewStoreCheck admission = of(new ExplicitPlugin().create(ids(5), sets), true);
    admission.start();
    List.of("n3", "n4", "n5").forEach(peer -> confirm(admission, peer));
    assertThat(admitted()).isFalse();
    confirm(admission, "n2");
    assertThat(admitted()).isTrue();
  }

  /** Two peers block every write quorum, but two others would do so for a later store. */
  @Test
  void withWriteQuorumsOfFourThreeOthersMustConfirm() {
    Settings flexible = Settings.DEFAULTS.with(FlexiblePlugin.WRITE, 4);
    NewStoreCheck admission = of(new FlexiblePlugin().create(ids(5), flexible), true);
    admission.start();
    confirm(admission, "n2");
    confirm(admission, "n3");
    assertThat(admitted()).isFalse();
    confirm(admission, "n4");
    assertThat(admitted()).isTrue();
  }

  @Test
  void theAdmissionIsOnDiskBeforeTheStoreVotes() {
    NewStoreCheck admission = of(3);
    admission.start();
    confirm(admission, "n2");
    confirm(admission, "n3");
    assertThat(harness.takePersisted()).containsExactly(new DurableRecord.StoreConfirmed());
    assertThat(reported).isEmpty();
    harness.forced();
    assertThat(reported).containsExactly("admitted");
  }

  @Test
  void aSingleMemberNeedsNoConfirmation() {
    of(1).start();
    assertThat(admitted()).isTrue();
  }

  @Test
  void aPeerThatKnowsAnotherStorePreventsAdmission() {
    NewStoreCheck admission = of(5);
    admission.start();
    confirm(admission, "n2");
    confirm(admission, "n3");
    admission.onMessage(NodeId.of("n4"), new KnownStore(STORE, OTHER));
    assertThat(reported).containsExactly("n4 knows 8");
    confirm(admission, "n5");
    assertThat(admitted()).isFalse();
    assertThat(harness.timers()).as("nobody is asked again").isZero();
  }

  @Test
  void withoutDurableStorageAllPeersMustConfirm() {
    NewStoreCheck admission = of(5, false);
    admission.start();
    confirm(admission, "n2");
    confirm(admission, "n3");
    confirm(admission, "n4");
    assertThat(admitted()).as("those may have forgotten, and n5 may know").isFalse();
    confirm(admission, "n5");
    assertThat(admitted()).isTrue();
  }

  @Test
  void aRefusedStoreContinuesToAnnounceItself() {
    NewStoreCheck admission = of(5, false);
    admission.start();
    admission.onMessage(NodeId.of("n4"), new KnownStore(STORE, OTHER));
    assertThat(reported).containsExactly("n4 knows 8");
    harness.takeSent();
    harness.advance(200);
    assertThat(harness.takeSent()).as("it goes on until enough know").isNotEmpty();
    confirm(admission, "n2");
    assertThat(reported).containsExactly("n4 knows 8", "replaced");
    assertThat(harness.timers()).isZero();
    confirm(admission, "n3");
    confirm(admission, "n5");
    assertThat(admitted()).isFalse();
  }

  @Test
  void aPeerThatLostItsMemoryLearnsTheStoreAgain() {
    NewStoreCheck admission = of(3, false);
    admission.start();
    admission.onMessage(N2, new AnnounceStore(OTHER));
    confirm(admission, "n2");
    confirm(admission, "n3");
    harness.forced();
    harness.takeSent();
    admission.onMessage(N2, new AnnounceStore(STORE));
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new AnnounceStore(STORE)),
        new LayerHarness.Sent(N2, new KnownStore(STORE, OTHER)));
  }

  @Test
  void afterTheLossOfTheFirstStoreNoOtherBecomesTheFirst() {
    NewStoreCheck admission = of(3);
    admission.onMessage(N2, new StoreLost(Incarnation.FIRST_STORE));
    admission.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new KnownStore(OTHER, Incarnation.FIRST_STORE)));
  }

  @Test
  void answersOfUnknownNodesOrToAnEarlierStoreDoNotCount() {
    NewStoreCheck admission = of(3);
    admission.start();
    admission.onMessage(N2, new KnownStore(OTHER, OTHER));
    admission.onMessage(N2, new KnownStore(OTHER, STORE));
    confirm(admission, "n9");
    confirm(admission, "n3");
    assertThat(admitted()).isFalse();
    assertThat(reported).isEmpty();
  }

  @Test
  void onlySilentPeersAreAskedAgain() {
    NewStoreCheck admission = of(3);
    admission.start();
    confirm(admission, "n2");
    harness.takeSent();
    harness.advance(200);
    assertThat(harness.takeSent()).isNotEmpty().allMatch(sent -> sent.to().equals(N3));
  }

  @Test
  void theFirstStoreOfAPeerIsRecordedBeforeTheAnswer() {
    NewStoreCheck admission = of(3);
    admission.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(harness.takePersisted()).containsExactly(new DurableRecord.PeerStoreSeen(N2, OTHER));
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, new KnownStore(OTHER, OTHER)));
    admission.onMessage(N2, new AnnounceStore(STORE));
    admission.onMessage(N2, new AnnounceStore(OTHER));
    assertThat(harness.takePersisted()).isEmpty();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new KnownStore(STORE, OTHER)),
        new LayerHarness.Sent(N2, new KnownStore(OTHER, OTHER)));
    admission.onMessage(NodeId.of("n9"), new AnnounceStore(OTHER));
    assertThat(harness.takeSent()).as("a stranger").isEmpty();
  }

  @Test
  void aStoreAdmittedBeforeARestartIsNotAskedAgain() {
    NewStoreCheck admission = of(3);
    admission.recover(new DurableRecord.PeerStoreSeen(N2, OTHER));
    admission.recover(new DurableRecord.StoreConfirmed());
    assertThat(admission.isAdmitted()).isTrue();
    assertThat(admission.seenStores()).containsEntry(N2, OTHER).doesNotContainKey(N1);
    admission.start();
    assertThat(reported).containsExactly("admitted");
    assertThat(harness.takeSent()).isEmpty();
  }
}
