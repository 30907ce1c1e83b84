package io.synod.replication.read;

import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndexReply;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.Machines;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A linearizable read waits for an index from after its request, a stale read for its own one. */
class ReadServiceTest {
  private static final long DEADLINE = 1_000_000_000;
  private static final Limits LIMITS = new Limits(1000, 1024, 4096, 4096);

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final List<String> answers = new ArrayList<>();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final LeaderForwarder forwarder = new LeaderForwarder(context, broadcast);
  private final MachineSide machine = applying(new ListMachine());
  private InstanceId heldUntil = InstanceId.NONE;
  private final ReadService readService = new ReadService(
      context, broadcast, new QueryExecutor(context, machine, () -> 0),
      forwarder, harness::retransmission, () -> broadcast.decided().before(heldUntil));

  private MachineSide applying(StateMachine user) {
    MachineSide side = Machines.side(context, user);
    side.deliver(at(1), Batch.encode(0, List.of(LogEntry.limits(0, LIMITS))));
    side.deliver(at(2), Value.SKIP);
    side.deliver(at(3), Value.SKIP);
    return side;
  }

  private void applyUpTo(long instance) {
    while (machine.applied().before(at(instance))) {
      machine.deliver(machine.applied().next(), Value.SKIP);
    }
  }

  private void read(ReadMode mode, long minIndex, String query) {
    readService.read(mode, at(minIndex), bytes(query), DEADLINE, outcome -> {
      if (outcome instanceof ReadOutcome.Answer answer) {
        answers.add(query + " at " + answer.index());
      } else {
        answers.add(query + " unavailable");
      }
    });
  }

  private void linearizable(String query) {
    read(ReadMode.LINEARIZABLE, 0, query);
  }

  private void follow() {
    forwarder.leader(Optional.of(N2));
  }

  private long asked() {
    List<LayerHarness.Sent> sent = harness.takeSent();
    assertThat(sent).hasSize(1);
    assertThat(sent.get(0).to()).isEqualTo(N2);
    return ((ReadIndex) sent.get(0).message()).request();
  }

  private void reply(long request, long index) {
    readService.onReply(new ReadIndexReply(request, at(index)));
  }

  @Test
  void allReadsOfOneTurnShareOneIndex() {
    broadcast.leading(true);
    linearizable("a");
    linearizable("b");
    assertThat(broadcast.indicesAsked()).isZero();
    readService.endOfTurn();
    assertThat(broadcast.indicesAsked()).isEqualTo(1);
    broadcast.index(3);
    assertThat(answers).containsExactly("a at 3", "b at 3");
    readService.endOfTurn();
    assertThat(broadcast.indicesAsked()).isZero();
    assertThat(harness.timers()).isZero();
  }

  private void readAtALeaderWithoutTime() {
    heldUntil = at(4);
    broadcast.leading(true);
    broadcast.decided(3);
    linearizable("a");
    readService.endOfTurn();
    broadcast.index(3);
    readService.endOfTurn();
    assertThat(answers).isEmpty();
  }

  @Test
  void theFirstReadsOfALeaderWaitForTheEntryWithTheTime() {
    readAtALeaderWithoutTime();
    broadcast.decided(4);
    readService.endOfTurn();
    assertThat(answers).isEmpty();
    applyUpTo(4);
    readService.onApplied();
    assertThat(answers).containsExactly("a at 4");
  }

  @Test
  void readsGoOnIfTheLeaderCannotWriteTheTime() {
    readAtALeaderWithoutTime();
    harness.advance(2_000);
    readService.endOfTurn();
    assertThat(answers).containsExactly("a at 3");
  }

  @Test
  void aReadWaitsUntilItsIndexIsApplied() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    reply(asked(), 5);
    applyUpTo(4);
    readService.onApplied();
    assertThat(answers).isEmpty();
    applyUpTo(6);
    readService.onApplied();
    assertThat(answers).containsExactly("a at 6");
  }

  @Test
  void aFollowerAsksForAnIndexAndAnswersFromItsOwnState() {
    follow();
    linearizable("a");
    assertThat(answers).isEmpty();
    readService.endOfTurn();
    reply(asked(), 4);
    assertThat(answers).as("so much is not applied here").isEmpty();
    applyUpTo(4);
    readService.onApplied();
    assertThat(answers).containsExactly("a at 4");
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void readsDuringARequestShareTheNextOne() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    final long first = asked();
    linearizable("b");
    readService.endOfTurn();
    linearizable("c");
    readService.endOfTurn();
    assertThat(harness.takeSent()).as("one question at a time").isEmpty();
    reply(first, 3);
    assertThat(answers).as("b and c were asked after this index").containsExactly("a at 3");
    readService.endOfTurn();
    long second = asked();
    reply(first, 3);
    assertThat(answers).as("an old copy of the first answer").hasSize(1);
    reply(second, 3);
    assertThat(answers).containsExactly("a at 3", "b at 3", "c at 3");
  }

  @Test
  void anUnrequestedIndexIsIgnored() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    reply(asked() + 1000, 3);
    assertThat(answers).as("it was meant for an earlier run of this node").isEmpty();
  }

  @Test
  void aLostRequestIsRepeated() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    long lost = asked();
    harness.advance(10);
    assertThat(asked()).isEqualTo(lost);
    reply(lost, 1);
    assertThat(answers).containsExactly("a at 3");
  }

  @Test
  void aLeaderThatIsDeposedGivesNoIndex() {
    broadcast.leading(true);
    linearizable("a");
    readService.endOfTurn();
    broadcast.index(-1);
    assertThat(answers).isEmpty();
    broadcast.leading(false);
    follow();
    readService.askAgain();
    reply(asked(), 3);
    assertThat(answers).containsExactly("a at 3");
  }

  @Test
  void aStaleReadWaitsForItsOwnIndexOnly() {
    read(ReadMode.STALE, 3, "now");
    assertThat(answers).containsExactly("now at 3");
    read(ReadMode.STALE, 4, "later");
    readService.onApplied();
    assertThat(answers).hasSize(1);
    applyUpTo(4);
    readService.onApplied();
    assertThat(answers).containsExactly("now at 3", "later at 4");
    assertThat(harness.takeSent()).isEmpty();
  }

  @Test
  void anOverdueReadIsUnavailable() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    final long request = asked();
    read(ReadMode.STALE, 9, "b");
    readService.expireDeadlines(DEADLINE - 1);
    assertThat(answers).isEmpty();
    readService.expireDeadlines(DEADLINE);
    assertThat(answers).containsExactlyInAnyOrder("a unavailable", "b unavailable");
    assertThat(harness.timers()).isZero();
    reply(request, 1);
    applyUpTo(9);
    readService.onApplied();
    assertThat(answers).hasSize(2);
  }

  @Test
  void aLeaseReadAtTheLeaderNeedsNoMessage() {
    broadcast.leading(true);
    broadcast.leased(3);
    read(ReadMode.LEASE, 0, "a");
    readService.endOfTurn();
    assertThat(answers).containsExactly("a at 3");
    assertThat(harness.takeSent()).isEmpty();
    assertThat(harness.timers()).isZero();
  }

  @Test
  void aLinearizableReadDoesNotUseALeaseIndex() {
    follow();
    linearizable("a");
    readService.endOfTurn();
    final long first = asked();
    read(ReadMode.LEASE, 0, "b");
    readService.endOfTurn();
    LeaseReadIndex question = (LeaseReadIndex) harness.takeSent().get(0).message();
    reply(question.request(), 3);
    assertThat(answers).containsExactly("b at 3");
    reply(first, 3);
    assertThat(answers).containsExactly("b at 3", "a at 3");
  }

  @Test
  void aPeerReceivesALeaseIndexAtOnce() {
    broadcast.leading(true);
    broadcast.leased(6);
    readService.onRequest(N2, new LeaseReadIndex(8));
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, new ReadIndexReply(8, InstanceId.of(6))));
    assertThat(broadcast.indicesAsked()).isZero();
  }

  @Test
  void onlyALeaderGivesAPeerAnIndex() {
    readService.onRequest(N2, new ReadIndex(8));
    assertThat(harness.takeSent()).isEmpty();
    broadcast.leading(true);
    readService.onRequest(N2, new ReadIndex(8));
    broadcast.index(5);
    assertThat(harness.takeSent())
        .containsExactly(new LayerHarness.Sent(N2, new ReadIndexReply(8, InstanceId.of(5))));
  }

  private ReadOutcome ask(StateMachine user) {
    List<ReadOutcome> outcomes = new ArrayList<>();
    QueryExecutor queryExecutor = new QueryExecutor(context, applying(user), () -> 0);
    new ReadService(context, broadcast, queryExecutor, forwarder, harness::retransmission,
        () -> false)
        .read(ReadMode.STALE, at(0), bytes("q"), DEADLINE, outcomes::add);
    assertThat(outcomes).hasSize(1);
    return outcomes.get(0);
  }

  private static StateMachine answering(UnaryOperator<byte[]> query) {
    return new StateMachine() {
      @Override
      public byte[] apply(Context at, ByteBuffer command) {
        throw new AssertionError("nothing is applied");
      }

      @Override
      public byte[] query(ByteBuffer bytes) {
        return query.apply(new byte[bytes.remaining()]);
      }

      @Override
      public SnapshotContent snapshot() {
        throw new AssertionError("no snapshot is taken");
      }

      @Override
      public void restore(InputStream snapshot) {
        throw new AssertionError("nothing is restored");
      }
    };
  }

  @Test
  void anExceptionInAQueryFailsOnlyThatRead() {
    List<RuntimeException> exceptions = List.of(
        new IllegalStateException("no such order"),
        new IllegalStateException() {
          private static final long serialVersionUID = 1L;

          @Override
          public String getMessage() {
            throw new IllegalStateException("not even a message");
          }
        },
        new IllegalStateException() {
          private static final long serialVersionUID = 1L;

          @Override
          public StackTraceElement[] getStackTrace() {
            return null;
          }
        });
    for (RuntimeException each : exceptions) {
      assertFails(each, answering(query -> {
        throw each;
      }));
    }
    List<Error> errors = List.of(
        new StackOverflowError(), new AssertionError("odd"), new OutOfMemoryError("heap"));
    for (Error each : errors) {
      assertFails(each, answering(query -> {
        throw each;
      }));
    }
    assertThat(harness.notes()).hasSize(6).allMatch(line -> line.contains("query() threw"));
  }

  private void assertFails(Throwable thrown, StateMachine machine) {
    assertThat(ask(machine)).isInstanceOfSatisfying(ReadOutcome.Failed.class, failed ->
        assertThat(failed.detail()).startsWith("query() threw " + thrown.getClass().getName()));
  }

  @Test
  void manyFailedQueriesCauseFewLogLines() {
    QueryExecutor queryExecutor = new QueryExecutor(context, applying(answering(query -> {
      throw new IllegalArgumentException("bad query");
    })), () -> 0);
    WaitingRead read = new WaitingRead(0, bytes("q"), DEADLINE, outcome -> {});
    for (int i = 0; i < 1000; i++) {
      queryExecutor.ask(read, blocked -> {});
    }
    assertThat(harness.notes()).hasSize(1);
    harness.advance(10_000);
    queryExecutor.ask(read, blocked -> {});
    assertThat(harness.notes()).hasSize(2);
    assertThat(harness.notes().get(1)).contains("1001 failed reads");
  }

  @Test
  void nullIsAnEmptyResult() {
    assertThat(ask(answering(query -> null))).isInstanceOfSatisfying(
        ReadOutcome.Answer.class, answer -> assertThat(answer.result()).isEmpty());
  }

  @Test
  void aResultAboveTheLimitFailsItsReadOnly() {
    assertThat(ask(answering(query -> new byte[LIMITS.resultBytes()])))
        .isInstanceOf(ReadOutcome.Answer.class);
    assertThat(ask(answering(query -> new byte[LIMITS.resultBytes() + 1])))
        .isInstanceOf(ReadOutcome.Failed.class);
  }

  @Test
  void aQueryRunsOnlyWhenItsCallerCanTakeTheAnswer() {
    boolean[] room = {false};
    List<ReadOutcome> outcomes = new ArrayList<>();
    ReplicatedStateMachine.Reader reader = new ReplicatedStateMachine.Reader() {
      @Override
      public boolean hasRoom() {
        return room[0];
      }

      @Override
      public void accept(ReadOutcome outcome) {
        outcomes.add(outcome);
      }
    };
    readService.read(ReadMode.STALE, at(0), bytes("late"), DEADLINE, reader);
    readService.read(ReadMode.STALE, at(0), bytes("never"), 2, reader);
    harness.advance(10);
    readService.expireDeadlines(1);
    assertThat(outcomes).isEmpty();
    readService.expireDeadlines(2);
    assertThat(outcomes).hasSize(1).first().isInstanceOf(ReadOutcome.Unavailable.class);
    room[0] = true;
    harness.advance(10);
    assertThat(outcomes).hasSize(2).last().isInstanceOf(ReadOutcome.Answer.class);
  }
}
