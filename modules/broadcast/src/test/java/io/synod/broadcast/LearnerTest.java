package io.synod.broadcast;

import static io.synod.broadcast.Samples.MINE;
import static io.synod.broadcast.Samples.RIVAL;
import static io.synod.broadcast.Samples.value;
import static io.synod.broadcast.Samples.values;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Invariant;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Learned decisions are recovered after a restart, and delivered once and in order. */
class LearnerTest {
  private static final Settings FORCED =
      Settings.DEFAULTS.with(BroadcastSettings.FORCED_DELIVERY, true);

  private final LayerHarness harness = new LayerHarness();
  private final ConfigurationSource configurations = Samples.configurations(harness);
  private final FakeAcceptor acceptor = new FakeAcceptor();
  private Delivered delivered = new Delivered(InstanceId.NONE);

  private long room = Integer.MAX_VALUE;

  private Learner learner(Settings settings) {
    Learner learner = new Learner(
        harness.context(settings), acceptor, configurations,
        event -> delivered.accept(event), () -> room);
    return learner;
  }

  private Learner started(Settings settings) {
    Learner learner = learner(settings);
    learner.start(InstanceId.NONE);
    return learner;
  }

  private static Checkpoint checkpoint(long decided) {
    return new Checkpoint(
        1, true, Map.of(), Ballot.BOTTOM, Optional.empty(), at(decided + 1), at(decided + 1),
        Era.ZERO, KnownConfigurations.initial(LayerHarness.THREE), Ballot.BOTTOM, at(decided),
        List.of());
  }

  @Test
  void theWatermarkRestoresDecisionsFromItsOwnVotes() {
    acceptor.votes(MINE, 1, value(1));
    acceptor.votes(MINE, 2, value(2));
    acceptor.votes(MINE, 3, value(3));
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new DecidedUpTo(at(2)));
    assertThat(learner.decided()).as("the third vote is no decision").isEqualTo(at(2));
    learner.start(InstanceId.NONE);
    assertThat(delivered.values()).isEqualTo(values(1, 2));
  }

  @Test
  void aJournalThatDoesNotFitIntoMemoryIsDeliveredOnceWhileItIsRead() {
    delivered = new Delivered(at(4));
    long limit = 3L * value(1).size();
    Learner learner = learner(Settings.DEFAULTS);
    for (int i = 1; i <= 9; i++) {
      learner.recover(new Learned(at(i), values(i)));
      learner.deliverIfAbove(limit, at(4));
      assertThat(learner.log().size()).isLessThanOrEqualTo(limit);
    }
    assertThat(delivered.values()).isNotEmpty();
    learner.start(at(4));
    assertThat(delivered.values()).isEqualTo(values(5, 6, 7, 8, 9));
  }

  @Test
  void aLongJournalWithoutItsSnapshotIsNotDelivered() {
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(checkpoint(4));
    learner.recover(new Learned(at(5), values(5, 6)));
    learner.deliverIfAbove(0, at(2));
    assertThat(delivered.values()).isEmpty();
    assertThatThrownBy(() -> learner.start(at(2))).isInstanceOf(Invariant.Broken.class);
  }

  @Test
  void votesBelowALearnedRecordAreDecided() {
    acceptor.votes(MINE, 1, value(1));
    acceptor.votes(MINE, 2, value(9));
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new Learned(at(2), values(2, 3)));
    learner.start(InstanceId.NONE);
    assertThat(delivered.values()).as("learned beats its own vote").isEqualTo(values(1, 2, 3));
  }

  @Test
  void decisionsWithoutAVoteAreFetchedFromPeers() {
    acceptor.votes(MINE, 2, value(2));
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new DecidedUpTo(at(2)));
    learner.recover(new Learned(at(5), values(5)));
    learner.start(InstanceId.NONE);
    assertThat(learner.decided()).isEqualTo(InstanceId.NONE);
    assertThat(delivered.values()).isEmpty();
  }

  @Test
  void aCheckpointReplacesEarlierRecords() {
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new Learned(at(1), values(1, 2)));
    learner.recover(checkpoint(4));
    assertThat(learner.retained()).isEqualTo(at(5));
    learner.recover(new Learned(at(5), values(5)));
    delivered = new Delivered(at(4));
    learner.start(at(4));
    assertThat(delivered.values()).isEqualTo(values(5));
    assertThat(acceptor.held()).isEqualTo(at(5));
  }

  @Test
  void anOlderCheckpointDeletesNoDecision() {
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new Learned(at(1), values(1, 2, 3)));
    learner.recover(checkpoint(2));
    assertThat(learner.decided()).isEqualTo(at(3));
    assertThat(learner.retained()).isEqualTo(at(1));
  }

  @Test
  void recoveredDecisionsAreDeliveredWithoutANewRecord() {
    Learner learner = learner(FORCED);
    learner.recover(new Learned(at(1), values(1, 2)));
    learner.start(InstanceId.NONE);
    assertThat(delivered.values()).isEqualTo(values(1, 2));
    learner.mark();
    assertThat(harness.takePersisted()).isEmpty();
  }

  @Test
  void aSnapshotNewerThanTheJournalReplacesIt() {
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(new Learned(at(1), values(1, 2)));
    learner.start(at(7));
    assertThat(learner.decided()).isEqualTo(at(7));
    assertThat(learner.delivered()).isEqualTo(at(7));
    assertThat(acceptor.held()).isEqualTo(at(7));
    assertThat(delivered.values()).isEmpty();
  }

  @Test
  void aJournalThatBeginsAfterTheNewestSnapshotIsRefusedByBothNumbers() {
    Learner learner = learner(Settings.DEFAULTS);
    learner.recover(checkpoint(4));
    assertThatThrownBy(() -> learner.start(at(2))).isInstanceOf(Invariant.Broken.class)
        .hasMessageContaining("begins at instance 5").hasMessageContaining("ends at 2");
  }

  @Test
  void aDecisionThatDiffersFromTheVoteIsPersisted() {
    Learner learner = started(Settings.DEFAULTS);
    acceptor.votes(MINE, 1, value(1));
    learner.learnOwn(MINE, at(1), values(1));
    assertThat(harness.takePersisted()).as("the vote is on disk already").isEmpty();
    acceptor.votes(RIVAL, 2, value(9));
    learner.learnOwn(MINE, at(2), values(2, 3));
    assertThat(harness.takePersisted()).containsExactly(
        new Learned(at(2), values(2)), new Learned(at(3), values(3)));
    learner.deliver();
    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
  }

  @Test
  void onlyVotesInTheLeadersBallotAreLearned() {
    Learner learner = started(Settings.DEFAULTS);
    acceptor.votes(RIVAL, 1, value(1));
    acceptor.votes(MINE, 2, value(2));
    acceptor.votes(RIVAL, 3, value(3));
    learner.learnVotes(RIVAL, at(3));
    assertThat(learner.decided()).isEqualTo(at(1));
    acceptor.votes(RIVAL, 2, value(2));
    learner.learnVotes(RIVAL, at(2));
    assertThat(learner.decided()).as("not beyond what is decided").isEqualTo(at(2));
    assertThat(harness.takePersisted()).isEmpty();
  }

  @Test
  void decisionsOfAPeerAreLearnedWithoutCopiesOrGaps() {
    Learner learner = started(Settings.DEFAULTS);
    learner.learn(at(2), values(2));
    assertThat(learner.decided()).as("a gap").isEqualTo(InstanceId.NONE);
    learner.learn(at(1), values(1, 2));
    learner.learn(at(1), values(1, 2, 3));
    learner.learn(at(1), values(1, 2));
    learner.learn(at(4), values());
    learner.deliver();
    learner.deliver();
    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
    assertThat(harness.takePersisted()).containsExactly(
        new Learned(at(1), values(1, 2)), new Learned(at(3), values(3)));
  }

  @Test
  void theWatermarkIsWrittenOnlyWhenItHasChanged() {
    Learner learner = started(Settings.DEFAULTS);
    acceptor.votes(MINE, 1, value(1));
    learner.learnOwn(MINE, at(1), values(1));
    learner.endOfTurn();
    assertThat(harness.takePersisted()).isEmpty();
    learner.mark();
    learner.mark();
    assertThat(harness.takePersisted()).containsExactly(new DecidedUpTo(at(1)));
  }

  @Test
  void afterOneMegabyteTheWatermarkIsWrittenAtOnce() {
    Learner learner = started(Settings.DEFAULTS);
    Value large = Batch.encode(0, List.of(new byte[1 << 20]));
    acceptor.votes(MINE, 1, large);
    learner.learnOwn(MINE, at(1), List.of(large));
    learner.endOfTurn();
    assertThat(harness.takePersisted()).containsExactly(new DecidedUpTo(at(1)));
  }

  @Test
  void forcedDeliveryWaitsForTheDisk() {
    Learner learner = started(FORCED);
    learner.learn(at(1), values(1, 2));
    learner.deliver();
    assertThat(delivered.values()).isEmpty();
    learner.endOfTurn();
    assertThat(harness.takePersisted())
        .containsExactly(new Learned(at(1), values(1, 2)), new DecidedUpTo(at(2)));
    assertThat(delivered.values()).isEmpty();
    learner.learn(at(3), values(3));
    harness.forced();
    assertThat(delivered.values()).as("the third was not on disk").isEqualTo(values(1, 2));
    learner.endOfTurn();
    harness.forced();
    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
  }

  @Test
  void forcedDeliveryContinuesAfterAnUnrelatedWatermark() {
    Learner learner = started(FORCED);
    learner.learn(at(1), values(1));
    learner.mark();
    learner.endOfTurn();
    harness.forced();
    assertThat(delivered.values()).isEqualTo(values(1));
    Value large = Batch.encode(0, List.of(new byte[1 << 20]));
    learner.learn(at(2), List.of(large));
    learner.endOfTurn();
    harness.forced();
    assertThat(delivered.values()).containsExactly(value(1), large);
  }

  @Test
  void withoutRoomItLearnsOnAndDeliversLater() {
    Learner learner = started(Settings.DEFAULTS);
    room = 0;
    learner.learn(at(1), values(1, 2, 3));
    learner.endOfTurn();
    assertThat(learner.decided()).isEqualTo(at(3));
    assertThat(delivered.values()).isEmpty();

    room = Integer.MAX_VALUE;
    learner.endOfTurn();

    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
  }

  @Test
  void undeliveredValuesLeaveTheMemoryOnlyIfAPeerCanSendThemAgain() {
    Learner learner = started(Settings.DEFAULTS);
    room = 0;
    learner.learn(at(1), values(1, 2, 3));
    learner.endOfTurn();
    learner.shrinkTo(0, bytes -> false);
    assertThat(learner.retained()).isEqualTo(at(1));

    learner.shrinkTo(0, bytes -> true);

    room = Integer.MAX_VALUE;
    assertThat(learner.wantsAfter()).isEqualTo(InstanceId.NONE);
    learner.learn(at(1), values(1, 2, 3));
    learner.endOfTurn();

    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
    assertThat(learner.wantsAfter()).isEqualTo(at(3));
  }

  @Test
  void aBacklogThatHasLeftTheMemoryComesFromTheOwnJournal() {
    Learner learner = started(Settings.DEFAULTS);
    learner.readFrom(new FakeJournal(3), (instance, value) -> {}, () -> {});
    room = 0;
    learner.learn(at(1), values(1, 2, 3));
    learner.endOfTurn();
    learner.shrinkTo(0, bytes -> false);
    assertThat(learner.retained()).isEqualTo(at(3));

    room = Integer.MAX_VALUE;
    assertThat(learner.wantsAfter()).as("no peer is asked").isEqualTo(at(3));
    IntStream.range(0, 3).forEach(turn -> learner.endOfTurn());

    assertThat(delivered.values()).isEqualTo(values(1, 2, 3));
  }

  @Test
  void aReplayLeavesInTheJournalWhatTheReceiverHasNoRoomFor() {
    long limit = 3L * value(1).size();
    List<Value> previewed = new ArrayList<>();
    Learner learner = learner(Settings.DEFAULTS);
    learner.readFrom(new FakeJournal(9), (instance, value) -> previewed.add(value), () -> {});
    for (int i = 1; i <= 9; i++) {
      room = i <= 2 ? Integer.MAX_VALUE : 0;
      learner.recover(new Learned(at(i), values(i)));
      learner.deliverIfAbove(limit, InstanceId.NONE);
      assertThat(learner.log().size()).isLessThanOrEqualTo(limit);
    }
    learner.start(InstanceId.NONE);
    assertThat(delivered.values()).isEqualTo(values(1, 2));
    assertThat(previewed).isEqualTo(values(3, 4, 5, 6, 7, 8, 9));

    room = Integer.MAX_VALUE;
    IntStream.range(0, 7).forEach(turn -> learner.endOfTurn());

    assertThat(delivered.values()).isEqualTo(values(1, 2, 3, 4, 5, 6, 7, 8, 9));
  }

  @ParameterizedTest
  @CsvSource({"4, false", "100, true"})
  void onlyABacklogThatWillNotEndSoonAsksForASnapshot(int last, boolean asks) {
    AtomicBoolean asked = new AtomicBoolean();
    Learner learner = started(Settings.DEFAULTS);
    learner.readFrom(new FakeJournal(last), (instance, value) -> {}, () -> asked.set(true));
    room = 0;
    learner.learn(at(1), values(IntStream.rangeClosed(1, last).toArray()));
    learner.endOfTurn();
    learner.shrinkTo(0, bytes -> false);

    room = 1;
    learner.endOfTurn();
    harness.advance(5_000);
    learner.endOfTurn();

    assertThat(asked.get()).isEqualTo(asks);
  }

  @Test
  void aVoteThatALowerBallotMayStillReplaceDoesNotStandForTheDecision() {
    acceptor.votes(Ballot.BOTTOM, 1, value(1));
    started(Settings.DEFAULTS).learnOwn(MINE, at(1), values(1));
    assertThat(harness.takePersisted()).containsExactly(new Learned(at(1), values(1)));
  }

  @Test
  void anInstalledSnapshotIsDeliveredInstead() {
    Learner learner = started(Settings.DEFAULTS);
    learner.learn(at(1), values(1));
    learner.deliver();
    learner.install(at(5));
    assertThat(delivered.installed()).containsExactly(at(5));
    assertThat(learner.delivered()).isEqualTo(at(5));
    learner.learn(at(6), values(6));
    learner.deliver();
    assertThat(delivered.values()).isEqualTo(values(1, 6));
    assertThat(acceptor.held()).isEqualTo(at(6));
  }
}
