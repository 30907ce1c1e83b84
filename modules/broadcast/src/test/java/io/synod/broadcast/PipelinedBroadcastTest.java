package io.synod.broadcast;

import static io.synod.broadcast.Samples.MINE;
import static io.synod.broadcast.Samples.RIVAL;
import static io.synod.broadcast.Samples.value;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.broadcast.TotalOrderBroadcast.TimeSource;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.DecisionsMissing;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flow of messages through figure 9, with a pipeline. */
class PipelinedBroadcastTest {
  private final LayerHarness harness = new LayerHarness();
  private final ConfigurationSource configurations = Samples.configurations(harness);
  private final FakeConsensus consensus = new FakeConsensus();
  private final FakeAcceptor acceptor = new FakeAcceptor();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final Delivered delivered = new Delivered(InstanceId.NONE);

  private PipelinedBroadcast started(Settings settings) {
    PipelinedBroadcast broadcast = new PipelinedBroadcast(
        harness.context(settings), consensus, acceptor, configurations, snapshots);
    consensus.onEvent(broadcast::handle);
    broadcast.onEvent(delivered);
    broadcast.start(InstanceId.NONE);
    harness.takeSent();
    return broadcast;
  }

  private PipelinedBroadcast leading(Settings settings) {
    PipelinedBroadcast broadcast = started(settings);
    broadcast.lead(true);
    consensus.becomeReady();
    return broadcast;
  }

  private static List<Integer> tags(Value batch) {
    List<Integer> tags = new ArrayList<>();
    Batch.forEach(batch, (index, bytes) -> tags.add((int) bytes.get()));
    return tags;
  }

  private static byte[] message(int tag) {
    return new byte[] {(byte) tag};
  }

  @Test
  void onlyALeaderAcceptsMessages() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    assertThat(broadcast.broadcast(message(1))).isEqualTo(SubmitResult.NOT_LEADER);
    broadcast.lead(true);
    assertThat(broadcast.broadcast(message(1))).as("preparing").isEqualTo(SubmitResult.NOT_LEADER);
    consensus.becomeReady();
    assertThat(broadcast.broadcast(message(1))).isEqualTo(SubmitResult.ACCEPTED);
    broadcast.lead(false);
    assertThat(broadcast.broadcast(message(1))).isEqualTo(SubmitResult.NOT_LEADER);
  }

  @Test
  void aNodeStopsFetchingWhenItBecomesAnAuxiliary() {
    PipelinedBroadcast broadcast =
        started(Settings.DEFAULTS.with(BroadcastSettings.PROGRESS, Duration.ofSeconds(1)));
    broadcast.onMessage(N2, new BroadcastMessage.Decided(new Ballot(1, N2, 0), InstanceId.of(5)));
    assertThat(harness.takeSent()).anyMatch(sent -> sent.message() instanceof FetchDecisions);

    List<Member> members = new ArrayList<>(LayerHarness.THREE.members());
    Member self = members.get(0);
    members.set(0, new Member(self.id(), self.incarnation(), self.acceptor(), Role.AUXILIARY));
    configurations.activate(new Era(1), new Configuration(members, "majority"));
    broadcast.report();
    harness.advance(1_000);
    assertThat(harness.takeSent()).noneMatch(sent -> sent.message() instanceof FetchDecisions);
  }

  @Test
  void aReceiptWaitsUntilEverythingAcceptedIsDecided() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    broadcast.broadcast(message(2));
    AtomicLong receipt = new AtomicLong();
    broadcast.afterAccepted(receipt::set);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(receipt).hasValue(0);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(receipt).hasValue(2);
  }

  @Test
  void aNodeThatStopsLeadingGivesNoReceipt() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    AtomicLong receipt = new AtomicLong();
    broadcast.afterAccepted(receipt::set);
    broadcast.endOfTurn();
    broadcast.lead(false);
    assertThat(receipt).hasValue(-1);
  }

  @Test
  void aFencedMessageFollowsOnlyDecidedInstances() {
    PipelinedBroadcast broadcast =
        leading(Settings.DEFAULTS.with(BroadcastSettings.BATCH_COUNT, 1));
    broadcast.broadcast(message(1));
    broadcast.broadcastFenced(message(2));
    broadcast.broadcast(message(3));
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(1);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(3);
  }

  @Test
  void aFullQueueAnswersOverloaded() {
    PipelinedBroadcast broadcast =
        leading(Settings.DEFAULTS.with(BroadcastSettings.QUEUE_COUNT, 1));
    broadcast.broadcast(message(1));
    assertThat(broadcast.broadcast(message(2))).isEqualTo(SubmitResult.OVERLOADED);
    broadcast.endOfTurn();
    assertThat(broadcast.broadcast(message(3))).isEqualTo(SubmitResult.ACCEPTED);
  }

  @Test
  void messagesWaitInABatchUntilThePreviousInstanceIsDecided() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.timeFrom(first -> 4000);
    for (int i = 1; i <= 5; i++) {
      broadcast.broadcast(message(i));
      broadcast.endOfTurn();
    }
    assertThat(consensus.proposed()).as("at once, as nothing was on its way").hasSize(1);
    assertThat(tags(consensus.proposed().get(0))).containsExactly(1);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(tags(consensus.proposed().get(1))).containsExactly(2, 3, 4, 5);
    assertThat(Batch.timeMillis(consensus.proposed().get(1))).isEqualTo(4000);
  }

  @Test
  void aLeaderWhoseTimeIsBehindFirstSkipsTheInstancesOfItsPredecessor() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS.with(BroadcastSettings.WINDOW, 2));
    broadcast.timeFrom(new TimeSource() {
      @Override
      public long write(boolean first) {
        return 0;
      }

      @Override
      public boolean couldJump() {
        return true;
      }
    });
    broadcast.broadcast(message(1));
    for (int i = 0; i < 3; i++) {
      broadcast.endOfTurn();
      assertThat(consensus.proposed()).containsOnly(Value.SKIP);
      consensus.decideNext();
    }
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).containsExactly(Value.SKIP, Value.SKIP, Value.SKIP, value(1));
  }

  @Test
  void aFullBatchWaitsOnlyForTheWindow() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS
        .with(BroadcastSettings.BATCH_COUNT, 2).with(BroadcastSettings.WINDOW, 3));
    for (int i = 1; i <= 9; i++) {
      broadcast.broadcast(message(i));
      broadcast.endOfTurn();
    }
    assertThat(consensus.proposed()).extracting(PipelinedBroadcastTest::tags)
        .containsExactly(List.of(1), List.of(2, 3), List.of(4, 5));
  }

  /** Otherwise they would wait until the next instance is decided. */
  @Test
  void callersThatWereJustAnsweredJoinTheNextBatch() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.broadcast(message(2));
    broadcast.endOfTurn();
    broadcast.broadcast(message(3));
    harness.advance(8);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("two have an answer now").hasSize(1);
    broadcast.broadcast(message(4));
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("one may still come").hasSize(1);
    broadcast.broadcast(message(5));
    broadcast.endOfTurn();
    assertThat(tags(consensus.proposed().get(1))).containsExactly(3, 4, 5);
  }

  /** The time that this took is not known. */
  @Test
  void decisionsOfAnEarlierLeaderCauseNoBatchDelay() {
    harness.advance(100_000);
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(2));
    broadcast.handle(new ConsensusEvent.Decided(MINE, at(1), values(1)));
    broadcast.endOfTurn();
    assertThat(tags(consensus.proposed().get(0))).containsExactly(2);
  }

  @Test
  void theBatchDelayIsShort() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    broadcast.broadcast(message(2));
    harness.advance(8);
    consensus.decideNext();
    broadcast.endOfTurn();
    harness.advance(1);
    broadcast.endOfTurn();
    assertThat(tags(consensus.proposed().get(1))).containsExactly(2);
  }

  @Test
  void messagesWaitUntilTheTimeIsKnown() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.timeFrom(first -> TimeSource.UNKNOWN);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).isEmpty();
    broadcast.timeFrom(first -> first ? 7 : 8);
    broadcast.endOfTurn();
    consensus.decideNext();
    broadcast.broadcast(message(2));
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).extracting(Batch::timeMillis).containsExactly(7L, 8L);
  }

  @Test
  void anIdleLeaderWritesTheTimeOnlyOnRequest() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.timeFrom(first -> 9);
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).isEmpty();
    broadcast.proposeLogTime();
    broadcast.endOfTurn();
    broadcast.proposeLogTime();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("the second would say the same").hasSize(1);
    assertThat(Batch.count(consensus.proposed().get(0))).isZero();
    assertThat(Batch.timeMillis(consensus.proposed().get(0))).isEqualTo(9);
  }

  @Test
  void messagesWaitWhileUndecidedValuesWouldNotFitIntoAPassiveAcceptor() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS
        .with(BroadcastSettings.BATCH_COUNT, 1));
    AtomicLong room = new AtomicLong(800);
    broadcast.limitUndecided(room::get);
    broadcast.broadcast(new byte[300]);
    broadcast.broadcast(new byte[300]);
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("both together are too large").hasSize(1);
    room.set(100);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("the acceptor holds the first one").hasSize(1);
    room.set(800);
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(2);
  }

  @Test
  void undecidedValuesTakeHalfAsMuchMemoryAsTheQueue() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS
        .with(BroadcastSettings.QUEUE_BYTES, 4000L).with(BroadcastSettings.BATCH_COUNT, 1));
    for (int i = 0; i < 3; i++) {
      broadcast.broadcast(new byte[1000 + i]);
    }
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(2);
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(3);
  }

  @Test
  void theHeaderOfABatchNeedsRoomToo() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    long needed = 200L + Batch.encode(0, List.of()).size();
    AtomicLong room = new AtomicLong(needed - 1);
    broadcast.limitUndecided(room::get);
    broadcast.proposeLogTime();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).isEmpty();
    room.set(needed);
    broadcast.proposeLogTime();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).hasSize(1);
  }

  @Test
  void copiesOfWaitingMessagesDoNotLengthenABacklog() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS
        .with(BroadcastSettings.WINDOW, 1).with(BroadcastSettings.BATCH_COUNT, 1));
    for (int tag : List.of(1, 2, 3, 2, 3, 4)) {
      assertThat(broadcast.broadcast(message(tag))).isEqualTo(SubmitResult.ACCEPTED);
    }
    for (int i = 0; i < 3; i++) {
      broadcast.endOfTurn();
      consensus.decideNext();
    }
    broadcast.broadcast(message(2)); // it does not wait any more, so this may be needed
    for (int i = 0; i < 2; i++) {
      broadcast.endOfTurn();
      consensus.decideNext();
    }
    assertThat(consensus.proposed())
        .containsExactly(value(1), value(2), value(3), value(4), value(2));
  }

  @Test
  void theWindowContainsSeveralFullBatches() {
    long two = 2L * Batch.sizeOf(1);
    PipelinedBroadcast broadcast =
        leading(Settings.DEFAULTS.with(BroadcastSettings.BATCH_BYTES, two));
    for (int i = 1; i <= 5; i++) {
      broadcast.broadcast(message(i));
    }
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("the last one is not full").hasSize(2);
    assertThat(tags(consensus.proposed().get(1))).containsExactly(3, 4);
  }

  /** Figure 9's options: an instance per batch or per message, at once or one after the other. */
  @ParameterizedTest
  @CsvSource({"65536, 16, 1", "2, 16, 2", "1, 16, 5", "65536, 1, 1", "1, 1, 1"})
  void batchSizeAndWindowCanBeSet(
      int count, int window, int instances) {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS
        .with(BroadcastSettings.BATCH_COUNT, count).with(BroadcastSettings.WINDOW, window));
    for (int i = 1; i <= 5; i++) {
      broadcast.broadcast(message(i));
    }
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("at once").hasSize(instances);
    while (consensus.inFlight() > 0) {
      consensus.decideNext();
      broadcast.endOfTurn();
    }
    assertThat(consensus.proposed()).as("in all").hasSize((5 + count - 1) / count);
    assertThat(consensus.proposed()).flatExtracting(PipelinedBroadcastTest::tags)
        .containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void theNextProposalReportsTheLastDecision() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    consensus.decideNext();
    broadcast.broadcast(message(2));
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).isEmpty();
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).as("another proposal may come").isEmpty();
    harness.advance(2);
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new Decided(MINE, at(2))),
        new LayerHarness.Sent(N3, new Decided(MINE, at(2))));
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).as("told once").isEmpty();
    assertThat(broadcast.delivered()).isEqualTo(at(2));
    assertThat(delivered.values()).isEqualTo(consensus.proposed());
  }

  @Test
  void aProposalOfTheNextBallotDoesNotReportTheLastDecision() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    consensus.decideNext();
    consensus.continueIn(MINE.nextForSameLeader());
    broadcast.broadcast(message(2));
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new Decided(MINE, at(1))),
        new LayerHarness.Sent(N3, new Decided(MINE, at(1))));
  }

  @Test
  void decisionsAreSentAtOnceWhileCallersWaitAtOtherNodes() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.broadcast(message(1));
    broadcast.endOfTurn();
    consensus.decideNext();
    broadcast.endOfTurn();
    broadcast.awaited();
    assertThat(harness.takeSent()).as("what was not yet told").hasSize(2);
    broadcast.broadcast(message(2));
    broadcast.endOfTurn();
    consensus.decideNext();
    broadcast.endOfTurn();
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, new Decided(MINE, at(2))),
        new LayerHarness.Sent(N3, new Decided(MINE, at(2))));
  }

  @Test
  void aFollowerDeliversItsVotesAndFetchesOtherDecisions() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    acceptor.votes(RIVAL, 1, value(1));
    acceptor.votes(MINE, 2, value(9));
    broadcast.onMessage(N2, new Decided(RIVAL, at(2)));
    assertThat(delivered.values()).isEqualTo(values(1));
    assertThat(consensus.seen()).containsExactly(RIVAL);
    assertThat(consensus.reported()).isEqualTo(at(1));
    assertThat(harness.takeSent()).extracting(LayerHarness.Sent::to).containsExactly(N2);
    answer(broadcast, N2, new Decisions(RIVAL, at(2), values(2), at(2)));
    assertThat(delivered.values()).isEqualTo(values(1, 2));
    assertThat(consensus.reported()).isEqualTo(at(2));
  }

  @Test
  void aNodeIgnoresReportsOfItsOwnDecisions() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    acceptor.votes(MINE, 1, value(1));
    broadcast.onDecisions(N1, MINE, at(1));
    assertThat(delivered.values()).isEmpty();
    assertThat(consensus.seen()).isEmpty();
  }

  @Test
  void aDeposedLeaderDropsItsQueueAndReportsTheLoss() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    List<Long> indices = new ArrayList<>();
    broadcast.readIndex(indices::add);
    broadcast.broadcast(message(1));
    consensus.depose(true);
    assertThat(delivered.deposed()).isEqualTo(1);
    assertThat(indices).containsExactly(-1L);
    harness.advance(50);
    assertThat(consensus.led()).as("still elected: tries again").hasSize(2);
    consensus.depose(false);
    assertThat(delivered.deposed()).as("it was only preparing").isEqualTo(1);
    harness.advance(50);
    consensus.becomeReady();
    broadcast.endOfTurn();
    assertThat(consensus.proposed()).as("who broadcast it does it again").isEmpty();
  }

  @Test
  void losingTheElectionAnswersWaitingReads() {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    List<Long> indices = new ArrayList<>();
    broadcast.readIndex(indices::add);
    broadcast.lead(false);
    assertThat(indices).containsExactly(-1L);
    assertThat(broadcast.leading()).isFalse();
  }

  @Test
  void missingDecisionsAreRequestedFromTheNamedNode() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    broadcast.lead(true);
    broadcast.handle(new DecisionsMissing(at(5), Optional.of(N3)));
    LayerHarness.Sent asked = harness.takeSent().get(0);
    assertThat(asked.to()).isEqualTo(N3);
    assertThat(asked.message()).isInstanceOf(BroadcastMessage.FetchDecisions.class);
  }

  @Test
  void aNewLeaderReadsAgainIfNobodySendsTheMissingDecisions() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    broadcast.lead(true);
    broadcast.handle(new DecisionsMissing(at(5), Optional.of(N3)));
    harness.advance(5_000);
    assertThat(consensus.led()).as("and lets that read end").containsExactly(at(1), at(1));
  }

  @Test
  void progressIsReportedToAllMembersRegularly() {
    PipelinedBroadcast broadcast = started(Settings.DEFAULTS);
    answer(broadcast, N2, new Decisions(RIVAL, at(1), values(1), at(1)));
    harness.advance(100);
    assertThat(harness.takeSent()).containsExactly(
        new LayerHarness.Sent(N2, Samples.progress(1, 1)),
        new LayerHarness.Sent(N3, Samples.progress(1, 1)));
    harness.advance(100);
    assertThat(harness.takeSent()).hasSize(2);
  }

  /** The answer to a request, because a node ignores decisions that it has not requested. */
  private void answer(PipelinedBroadcast broadcast, NodeId from, Decisions decisions) {
    broadcast.handle(new DecisionsMissing(decisions.decided(), Optional.of(from)));
    harness.takeSent();
    broadcast.onMessage(from, decisions);
  }

  @ParameterizedTest
  @CsvSource({"40, 41, 0, true", "40, 45, 0, true", "0, 5, 0, false", "1, 6, 0, false",
      "40, 200, 0, false", "0, 6, 4, true", "0, 6, 1, false", "0, 2, 4, false"})
  void instancesOverlapForLongRoundTripsAndForSlowDisksWithUnhurriedCallers(
      long roundTrip, long instance, long callersPause, boolean overlap) {
    PipelinedBroadcast broadcast = leading(Settings.DEFAULTS);
    broadcast.onRoundTrip(Duration.ofMillis(roundTrip).toNanos());
    for (int i = 0; i < 20; i++) {
      broadcast.broadcast(message(i));
      broadcast.endOfTurn();
      harness.advance(instance);
      consensus.decideNext();
      harness.advance(callersPause);
    }
    broadcast.broadcast(message(20));
    broadcast.endOfTurn();
    broadcast.broadcast(message(21));
    broadcast.endOfTurn();
    assertThat(consensus.inFlight()).as("the work for the first one comes first").isOne();
    harness.advance(instance / 2);
    broadcast.endOfTurn();
    assertThat(consensus.inFlight()).isEqualTo(overlap ? 2 : 1);
  }
}
