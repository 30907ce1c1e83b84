package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.MessageHandler;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.node.DurabilityRule;
import io.synod.serving.LoopTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessOutputTest {
  private static final Configuration ALONE =
      new Configuration(List.of(Member.initial("n1", "h:1")), "majority");

  private static final NodeId SELF = NodeId.of("n1");
  private static final NodeId PEER = NodeId.of("n2");

  private final List<String> trace = new ArrayList<>();
  private final Deque<LoopTask> posted = new ArrayDeque<>();
  private final TracingJournal journal = new TracingJournal(trace);
  private final TracingTransport transport = new TracingTransport(trace);
  private final ProcessOutput output = output(true);
  private final DurabilityRule effects = output.effects();

  private final MessageHandler core = new MessageHandler() {
    @Override
    public void onMessage(NodeId from, Message message) {
      trace.add("deliver " + ((StoreCheckMessage.AnnounceStore) message).incarnation().number());
    }

    @Override
    public void endOfTurn() {}
  };

  private ProcessOutput output(boolean durable) {
    return new ProcessOutput(SELF, journal, durable, transport, posted::add);
  }

  @Test
  void recordsAreAppendedBeforeAnythingIsSentAndForcedAfterwards() throws Exception {
    effects.sendNow(PEER, message(1));
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.persist(new DurableRecord.EpochStarted(2));
    endTurn();

    assertThat(trace).containsExactly("append 0", "append 1", "send n2 1", "flush", "sync");
  }

  @Test
  void theJournalThreadSendsMessagesThatWaitForAForce() throws Exception {
    transport.preparing();
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(PEER, message(1));
    effects.sendAfterSync(PEER, message(2));
    endTurn();
    assertThat(trace).containsExactly("append 0", "prepare 2", "sync");
    journal.answerOldest();
    assertThat(trace).last().isEqualTo("send the prepared");
    assertThat(posted).as("the loop has nothing to do").isEmpty();
    effects.sendAfterSync(PEER, message(3));
    endTurn();
    assertThat(trace).as("all is forced").endsWith("send n2 3", "flush");
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 0, false", "false, 0, 0, true", "true, 1, 0, true", "true, 0, 1, true"})
  void theLeadersVoteWakesTheLoopUnlessThatOfAPeerMustFollow(
      boolean needsPeers, int laterTurns, int otherMessages, boolean wakes) throws Exception {
    AtomicLong turn = new AtomicLong(7);
    output.delayOwnVotesWhile(() -> needsPeers, turn::get);
    Ballot ballot = new Ballot(1, SELF, 0);
    List<Value> values = List.of(Value.SKIP);
    effects.sendNow(
        PEER, new RegisterMessage.Accept(ballot, InstanceId.FIRST, values, InstanceId.NONE));
    effects.persist(new DurableRecord.Voted(ballot, InstanceId.FIRST, values));
    effects.sendAfterSync(
        SELF, new RegisterMessage.Accepted(ballot, new Incarnation(1), InstanceId.FIRST));
    IntStream.range(0, otherMessages).forEach(i -> effects.sendAfterSync(PEER, message(1)));
    endTurn();
    turn.addAndGet(laterTurns);
    journal.answerOldest();

    assertThat(posted).extracting(LoopTask::isUrgent).containsExactly(wakes);
  }

  /** Otherwise an idle node would send no messages. */
  @Test
  void aMessageWaitsOnlyForEarlierForces() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    endTurn();
    effects.sendAfterSync(PEER, message(1));
    endTurn();
    journal.answerOldest();
    journal.answerOldest();
    runPosted();
    endTurn();
    assertThat(trace).endsWith("send n2 1", "flush");
  }

  @Test
  void withACallbackTheLoopSendsTheMessagesInOrder() throws Exception {
    transport.preparing();
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(PEER, message(1));
    effects.afterSync(() -> trace.add("durable"));
    endTurn();
    assertThat(trace).containsExactly("append 0", "sync");
    journal.answerOldest();
    runPosted();
    endTurn();
    assertThat(trace).endsWith("durable", "send n2 1", "flush");
  }

  @Test
  void messagesAreSentInOrderInTheTurnAfterTheForce() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(PEER, message(1));
    effects.sendAfterSync(PEER, message(2));
    endTurn();
    assertThat(trace).containsExactly("append 0", "sync");

    trace.clear();
    journal.answerOldest();
    runPosted();
    assertThat(trace).as("not before the end of the turn").isEmpty();
    endTurn();

    assertThat(trace).containsExactly("send n2 1", "send n2 2", "flush");
  }

  @Test
  void aForceReleasesOnlyMessagesOfEarlierRecords() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(PEER, message(1));
    endTurn();
    effects.persist(new DurableRecord.EpochStarted(2));
    effects.sendAfterSync(PEER, message(2));
    endTurn();
    trace.clear();

    journal.answerOldest();
    runPosted();
    endTurn();
    assertThat(trace).containsExactly("send n2 1", "flush");

    trace.clear();
    journal.answerOldest();
    runPosted();
    endTurn();
    assertThat(trace).containsExactly("send n2 2", "flush");
  }

  @Test
  void withoutNewRecordsAMessageIsSentInItsTurn() throws Exception {
    effects.sendAfterSync(PEER, message(1));
    endTurn();

    assertThat(trace).containsExactly("send n2 1", "flush");
  }

  @Test
  void withoutDurableStorageMessagesDoNotWait() throws Exception {
    DurabilityRule volatileEffects = output(false).effects();
    volatileEffects.persist(new DurableRecord.EpochStarted(1));
    volatileEffects.sendAfterSync(PEER, message(1));
    volatileEffects.endTurn(core);

    assertThat(trace).containsExactly("append 0", "send n2 1", "flush");
  }

  @Test
  void messagesToItselfAreDeliveredInTheSameTurn() throws Exception {
    MessageHandler echo = new MessageHandler() {
      @Override
      public void onMessage(NodeId from, Message message) {
        core.onMessage(from, message);
        long number = ((StoreCheckMessage.AnnounceStore) message).incarnation().number();
        if (number < 3) {
          effects.sendNow(SELF, message(number + 1));
        }
      }

      @Override
      public void endOfTurn() {
        trace.add("end");
      }
    };
    effects.sendNow(SELF, message(1));
    effects.endTurn(echo);

    assertThat(trace).containsExactly("deliver 1", "end", "deliver 2", "end", "deliver 3", "end");
  }

  @Test
  void endlessMessagesToItselfDoNotPreventTheEndOfTheTurn() {
    MessageHandler endless = new MessageHandler() {
      @Override
      public void onMessage(NodeId from, Message message) {
        effects.sendNow(SELF, message);
      }

      @Override
      public void endOfTurn() {}
    };
    effects.sendNow(SELF, message(1));
    effects.runUntilQuiet(endless);

    assertThat(effects.pending()).isTrue();
  }

  @Test
  void messagesToItselfThatWaitForTheDiskKeepTheirOrder() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(SELF, message(1));
    effects.afterSync(() -> trace.add("callback"));
    effects.sendAfterSync(SELF, message(2));
    endTurn();
    trace.clear();

    journal.answerOldest();
    runPosted();
    endTurn();

    assertThat(trace).containsExactly("deliver 1", "callback", "deliver 2");
  }

  @Test
  void aFailedForceReleasesNoMessages() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.sendAfterSync(PEER, message(1));
    endTurn();
    trace.clear();

    journal.failOldest("disk on fire");

    assertThatThrownBy(this::runPosted)
        .isInstanceOf(StorageException.class).hasMessage("disk on fire");
    assertThat(trace).isEmpty();
  }

  @Test
  void afterAFailedAppendNoMessageOfTheTurnIsSent() {
    journal.failAppends();
    effects.sendNow(PEER, message(1));
    effects.persist(new DurableRecord.EpochStarted(1));

    assertThatThrownBy(this::endTurn).isInstanceOf(StorageException.class);
    assertThat(trace).noneMatch(line -> line.startsWith("send"));
  }

  @Test
  void theJournalIsDeletedBeforeTheCheckpointOfTheRequest() throws Exception {
    effects.persist(new DurableRecord.EpochStarted(1));
    effects.persist(checkpoint());
    endTurn();
    effects.dropBeforeCheckpoint();
    effects.persist(checkpoint());
    endTurn();

    assertThat(trace).containsExactly(
        "append 0", "checkpoint 1", "sync", "drop 1", "checkpoint 2", "sync");
  }

  @Test
  void aReplayedCheckpointCountsToo() throws Exception {
    output.stored(checkpoint(), 7, 0);
    effects.dropBeforeCheckpoint();
    endTurn();

    assertThat(trace).containsExactly("drop 7");
  }

  private void endTurn() throws StorageException {
    effects.endTurn(core);
  }

  private void runPosted() throws StorageException {
    while (!posted.isEmpty()) {
      posted.remove().run();
    }
  }

  private static Message message(long number) {
    return new StoreCheckMessage.AnnounceStore(new Incarnation(number));
  }

  private static DurableRecord checkpoint() {
    return new DurableRecord.Checkpoint(
        1, true, Map.of(), Ballot.BOTTOM, Optional.empty(), InstanceId.FIRST, InstanceId.FIRST,
        Era.ZERO, KnownConfigurations.initial(ALONE), Ballot.BOTTOM, InstanceId.NONE, List.of());
  }
}
