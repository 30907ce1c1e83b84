package io.synod.broadcast;

import static io.synod.broadcast.Samples.MINE;
import static io.synod.broadcast.Samples.RIVAL;
import static io.synod.broadcast.Samples.value;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.N4;
import static io.synod.testkit.fake.LayerHarness.STORE;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.HighestDecidedBallot;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Changes of configuration as the broadcast sees them. */
class ErasTest {
  private static final Era ONE = new Era(1);
  private static final Configuration LATER = LayerHarness.members("n1", "n3", "n4");
  private static final Reconfigure CHANGE = new Reconfigure(Era.ZERO, LATER);

  private final LayerHarness harness = new LayerHarness();
  private final ConfigurationSource configurations = Samples.configurations(harness);
  private final FakeConsensus consensus = new FakeConsensus();
  private final FakeAcceptor acceptor = new FakeAcceptor();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final Delivered delivered = new Delivered(InstanceId.NONE);
  private PipelinedBroadcast broadcast = created();

  private PipelinedBroadcast created() {
    PipelinedBroadcast created = new PipelinedBroadcast(
        harness.context(Settings.DEFAULTS), consensus, acceptor, configurations,
        snapshots);
    consensus.onEvent(created::handle);
    created.onEvent(delivered);
    return created;
  }

  private void follow() {
    broadcast.start(InstanceId.NONE);
    harness.takeSent();
    harness.takePersisted();
  }

  private void lead() {
    follow();
    broadcast.lead(true);
    consensus.becomeReady();
  }

  private NodeProgress own(long decided) {
    return new NodeProgress(at(decided), at(1), STORE, configurations.active());
  }

  private List<NodeId> toldOfProgress() {
    broadcast.report();
    return harness.takeSent().stream().map(LayerHarness.Sent::to).toList();
  }

  @Test
  void onlyAReadyLeaderProposesAChange() {
    follow();
    assertThat(broadcast.reconfigure(CHANGE)).isEqualTo(SubmitResult.NOT_LEADER);
    broadcast.lead(true);
    assertThat(broadcast.reconfigure(CHANGE)).as("preparing").isEqualTo(SubmitResult.NOT_LEADER);
    consensus.becomeReady();
    assertThat(broadcast.reconfigure(CHANGE)).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(consensus.proposed()).containsExactly(CHANGE.encode());
  }

  @Test
  void oneChangeAtATime() {
    lead();
    broadcast.reconfigure(CHANGE);
    assertThat(broadcast.reconfigure(CHANGE)).isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    assertThat(consensus.proposed()).hasSize(1);
  }

  @Test
  void aChangeOfAnotherEraIsNotProposed() {
    lead();
    assertThat(broadcast.reconfigure(new Reconfigure(ONE, LATER)))
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    assertThat(consensus.proposed()).isEmpty();
  }

  @Test
  void aChangeWaitsUntilThePreviousEraIsActive() {
    lead();
    broadcast.reconfigure(CHANGE);
    consensus.decideNext();
    Reconfigure next = new Reconfigure(ONE, LayerHarness.members("n1", "n4"));
    assertThat(broadcast.reconfigure(next)).as("on its way")
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    consensus.handOver(ONE);
    assertThat(broadcast.reconfigure(next)).as("not active")
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    configurations.activate(ONE, LATER);
    assertThat(broadcast.reconfigure(CHANGE)).as("stale")
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    assertThat(broadcast.reconfigure(next)).isEqualTo(SubmitResult.ACCEPTED);
  }

  @Test
  void aChangeWaitsUntilTheLeaderIsInTheLatestEra() {
    lead();
    configurations.decided(CHANGE.encode());
    assertThat(broadcast.reconfigure(CHANGE)).isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
  }

  @Test
  void losingLeadershipEndsThePendingChange() {
    lead();
    broadcast.reconfigure(CHANGE);
    consensus.depose(true);
    harness.advance(50);
    consensus.becomeReady();
    assertThat(broadcast.reconfigure(CHANGE)).isEqualTo(SubmitResult.ACCEPTED);
  }

  /** A leader with a lower ballot must not act on these decisions. */
  @Test
  void aHigherBallotIsSeenBeforeItsDecisionsAreLearned() {
    follow();
    consensus.onSeen(() -> assertThat(broadcast.decided()).isEqualTo(InstanceId.NONE));
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    assertThat(consensus.seen()).containsExactly(RIVAL);
    assertThat(broadcast.decided()).isEqualTo(at(1));
  }

  @Test
  void aHigherBallotIsSeenBeforeItsSnapshotIsFetched() {
    follow();
    consensus.onSeen(() -> assertThat(snapshots.begun()).isZero());
    broadcast.handle(new DecisionsMissing(at(9), Optional.of(N2)));
    broadcast.onMessage(N2, new SnapshotOffer(RIVAL, at(9), 100));
    assertThat(consensus.seen()).containsExactly(RIVAL);
    assertThat(snapshots.begun()).isEqualTo(1);
  }

  @Test
  void aHigherBallotIsSeenBeforeItsVotesAreLearned() {
    follow();
    acceptor.votes(RIVAL, 1, value(1));
    consensus.onSeen(() -> assertThat(broadcast.decided()).isEqualTo(InstanceId.NONE));
    broadcast.onMessage(N2, new Decided(RIVAL, at(1)));
    assertThat(consensus.seen()).containsExactly(RIVAL);
    assertThat(broadcast.decided()).isEqualTo(at(1));
  }

  @Test
  void theBallotOfDecisionsIsRecordedOnceAndBeforeThem() {
    follow();
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    assertThat(harness.takePersisted())
        .containsExactly(new HighestDecidedBallot(RIVAL), new Learned(at(1), values(1)));
    answer(broadcast, N2, new Decisions(MINE, at(2), values(2), at(2)));
    assertThat(harness.takePersisted()).containsExactly(new Learned(at(2), values(2)));
    assertThat(broadcast.highestDecidedBallot()).isEqualTo(RIVAL);
  }

  @Test
  void theBallotOfAPromiseIsNotRecordedAgain() {
    follow();
    acceptor.promised(RIVAL);
    assertThat(broadcast.highestDecidedBallot()).isEqualTo(RIVAL);
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    assertThat(harness.takePersisted()).as("the promise is on disk already")
        .containsExactly(new Learned(at(1), values(1)));
  }

  @Test
  void theBallotOfDecisionsIsKnownAfterARestart() {
    broadcast.recover(new HighestDecidedBallot(RIVAL));
    assertThat(broadcast.highestDecidedBallot()).isEqualTo(RIVAL);
    broadcast.recover(new HighestDecidedBallot(MINE));
    assertThat(broadcast.highestDecidedBallot()).isEqualTo(RIVAL);
  }

  @Test
  void theBallotOfDecisionsIsInTheCheckpoint() {
    broadcast.recover(new Checkpoint(
        1, true, Map.of(), Ballot.BOTTOM, Optional.empty(), at(1), at(1), Era.ZERO,
        KnownConfigurations.initial(LayerHarness.THREE), RIVAL, at(0), List.of()));
    assertThat(broadcast.highestDecidedBallot()).isEqualTo(RIVAL);
  }

  @Test
  void decisionsAreSentWithTheirHighestBallot() {
    follow();
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    harness.takeSent();
    broadcast.onMessage(N3, new FetchDecisions(at(1), 1000));
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N3, new Decisions(RIVAL, at(1), values(1), at(1))));
  }

  @Test
  void membersOfADecidedEraReceiveReportsBeforeItIsActive() {
    follow();
    configurations.decided(CHANGE.encode());
    assertThat(toldOfProgress()).containsExactly(N2, N3, N4);
    configurations.activate(ONE, LATER);
    assertThat(toldOfProgress()).as("n2 has left").containsExactly(N3, N4);
  }

  @Test
  void aJoiningNodeReceivesDecisionsAndTheActiveEra() {
    lead();
    broadcast.setJoining(N4, true);
    broadcast.setJoining(N4, true);
    LayerHarness.Sent question =
        new LayerHarness.Sent(N4, new ConfigurationActive(Era.ZERO, LayerHarness.THREE));
    assertThat(harness.takeSent()).as("asked with each call").containsExactly(question, question);
    assertThat(toldOfProgress()).containsExactly(N2, N3, N4);
    broadcast.broadcast(new byte[] {1});
    broadcast.endOfTurn();
    broadcast.awaited();
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).contains(new LayerHarness.Sent(N4, new Decided(MINE, at(1))));
    broadcast.setJoining(N4, false);
    assertThat(toldOfProgress()).containsExactly(N2, N3);
  }

  @Test
  void aJoiningNodeThatBecomesAMemberReceivesEachReportOnce() {
    follow();
    broadcast.setJoining(N4, true);
    harness.takeSent();
    configurations.decided(CHANGE.encode());
    assertThat(toldOfProgress()).containsExactly(N2, N3, N4);
  }

  @Test
  void aProgressReportWaitsForTheDisk() {
    follow();
    broadcast.report();
    List<LayerHarness.Sent> sent = harness.takeSent();
    assertThat(sent).hasSize(2);
    assertThat(harness.waitForDisk(sent)).as("others retire for what it says").isTrue();
  }

  @Test
  void theLastReportOfAPeerIsKept() {
    follow();
    assertThat(broadcast.progressOf(N2)).isEmpty();
    broadcast.onMessage(N2, Samples.progress(1, 1));
    broadcast.onMessage(N2, Samples.progress(3, 2));
    assertThat(broadcast.progressOf(N2)).contains(Samples.progress(3, 2));
  }

  @Test
  void aPeerInAnOlderEraReceivesTheActiveOne() {
    follow();
    configurations.decided(CHANGE.encode());
    configurations.activate(ONE, LATER);
    broadcast.onMessage(N3, Samples.progress(0, 1));
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N3, new ConfigurationActive(ONE, LATER)));
    broadcast.onMessage(N3, own(0));
    assertThat(harness.takeSent()).as("it knows").isEmpty();
  }

  @Test
  void aNodeOutsideTheMembersThatIsBehindIsAnswered() {
    follow();
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    harness.takeSent();
    broadcast.onMessage(NodeId.of("n9"), Samples.progress(0, 1));
    List<LayerHarness.Sent> sent = harness.takeSent();
    assertThat(sent).containsExactly(new LayerHarness.Sent(NodeId.of("n9"), own(1)));
    assertThat(harness.waitForDisk(sent)).isTrue();
    broadcast.onMessage(N2, Samples.progress(0, 1));
    assertThat(harness.takeSent()).as("a member is told in any case").isEmpty();
  }

  @Test
  void aRemovedMemberLearnsThatItsEraHasEnded() {
    follow();
    configurations.decided(CHANGE.encode());
    configurations.activate(ONE, LATER);
    broadcast.onMessage(N2, own(0));
    assertThat(harness.takeSent()).containsExactly(new LayerHarness.Sent(N2, own(0)));
  }

  @Test
  void twoNodesOutsideTheMembersStopAnsweringEachOther() {
    follow();
    configurations.activate(ONE, LayerHarness.members("n3", "n4"));
    answer(broadcast, N3, new Decisions(RIVAL, at(1), values(1), at(1)));
    harness.takeSent();
    broadcast.onMessage(N2, own(0));
    assertThat(harness.takeSent()).as("n2 is behind")
        .containsExactly(new LayerHarness.Sent(N2, own(1)));
    broadcast.onMessage(N2, own(1));
    broadcast.onMessage(N2, own(2));
    assertThat(harness.takeSent()).as("neither n1 nor n2 is a member").isEmpty();
  }

  @Test
  void aDecidedChangeShowsThatItsOwnEraIsActive() {
    follow();
    configurations.learn(ONE, LATER);
    Value second = new Reconfigure(ONE, LayerHarness.members("n4")).encode();
    answer(broadcast, N2, new Decisions(
        RIVAL, at(1), List.of(CHANGE.encode(), second, second), at(3)));
    assertThat(delivered.activated()).as("era 0 is active from the start")
        .containsExactly(Map.entry(ONE, LATER));
    assertThat(configurations.latestDecided()).isEqualTo(new Era(2));
    assertThat(harness.notes()).contains("a change of members was decided: era 1, in instance 1",
        "a change of members was decided: era 2, in instance 2")
        .noneMatch(note -> note.startsWith("instance 3"));
  }

  @Test
  void learnedChangesTakeEffectAgainAfterARestart() {
    broadcast.recover(new Learned(at(1), List.of(CHANGE.encode(), value(1))));
    assertThat(configurations.latestDecided()).isEqualTo(ONE);
    broadcast.start(InstanceId.NONE);
    assertThat(delivered.values()).containsExactly(CHANGE.encode(), value(1));
  }

  @Test
  void oldMembersReceiveTheLastDecisionOfTheirEra() {
    lead();
    broadcast.reconfigure(CHANGE);
    consensus.decideNext();
    harness.takeSent();
    consensus.handOver(ONE);
    assertThat(harness.takeSent()).contains(new LayerHarness.Sent(N2, new Decided(MINE, at(1))))
        .noneMatch(sent -> sent.to().equals(N1));
  }

  @Test
  void anActiveEraIsReportedToTheNode() {
    follow();
    broadcast.handle(new ConfigurationActivated(ONE, LATER));
    assertThat(delivered.activated()).containsExactly(Map.entry(ONE, LATER));
  }

  /** The answer to a request, because a node ignores decisions that it has not requested. */
  private void answer(PipelinedBroadcast broadcast, NodeId from, Decisions decisions) {
    broadcast.handle(new DecisionsMissing(decisions.decided(), Optional.of(from)));
    harness.takeSent();
    broadcast.onMessage(from, decisions);
  }
}
