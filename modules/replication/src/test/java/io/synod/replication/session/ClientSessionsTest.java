package io.synod.replication.session;

import static io.synod.testkit.fake.LayerHarness.applied;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static io.synod.testkit.fake.LayerHarness.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.CallerTime;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReplicatedStateMachine.SessionListener;
import io.synod.replication.Machines;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Deadline;
import io.synod.replication.machine.Throttle;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The pending commands of clients of this node, also if clients repeat them. */
class ClientSessionsTest {
  private static final long SECOND = 1_000_000_000;
  private static final Deadline DEADLINE = Deadline.after(0, SECOND);

  private final LayerHarness harness = new LayerHarness();
  private final FakeBroadcast broadcast = new FakeBroadcast();
  private final SessionTable table = new SessionTable();
  private final List<String> reported = new ArrayList<>();
  private final Listener listener = new Listener("");
  private Throttle throttle;
  private long nanosUntilClose = Long.MAX_VALUE;
  private final ClientSessions clients = clients(
      harness.context(Settings.DEFAULTS.with(ReplicationSettings.MAX_WAITING, 4)));
  private long session;

  private ClientSessions clients(NodeContext context) {
    Intake intake = Machines.intake(context, broadcast, harness);
    throttle = intake.throttle();
    return new ClientSessions(context, new AppliedSessions(table, Machines.calls(context)), intake);
  }

  private final class Listener implements SessionListener, TimedCaller {
    private final String name;

    Listener(String name) {
      this.name = name;
    }

    @Override
    public Optional<CallerTime.Limit> limit() {
      return Optional.empty();
    }

    @Override
    public long nanosUntilClose() {
      return nanosUntilClose;
    }

    @Override
    public void answered(long sequence, Outcome outcome) {
      reported.add(name + sequence + " " + text(outcome));
    }

    @Override
    public void refused(long sequence, boolean overloaded) {
      reported.add(name + "refused " + sequence + (overloaded ? " overloaded" : ""));
    }

    @Override
    public void expired() {
      reported.add(name + "expired");
    }

    @Override
    public void expiredBefore(long sequence) {
      reported.add(name + "expired before " + sequence);
    }
  }

  @BeforeEach
  void oneSessionAtTheLeader() {
    broadcast.leading(true);
    session = 77;
    table.open(session, InstanceId.NONE, 0);
  }

  private void submit(SessionListener to, long sequence, int count) {
    List<byte[]> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      commands.add(bytes("c" + (sequence + i)));
    }
    clients.submit(new ClientSessions.Run(session, sequence, 0, commands), DEADLINE, to);
  }

  private List<Long> broadcasted() {
    return broadcast.take().stream().map(e -> ByteBuffer.wrap(e).getLong(9)).toList();
  }

  private void apply(long sequence) {
    Outcome outcome = applied(sequence + 10, "r" + sequence);
    table.get(session).answer(outcome);
    clients.answered(session, sequence, List.of(outcome));
  }

  private List<String> reported() {
    List<String> taken = List.copyOf(reported);
    reported.clear();
    return taken;
  }

  @Test
  void aWithdrawalReplacesTheWaitingCommands() {
    submit(listener, 1, 3);
    broadcast.take();

    clients.withdraw(session, 1, 0, DEADLINE, listener);

    assertThat(broadcast.take()).containsExactly(LogEntry.withdrawal(session, 1, 0));
    assertThat(clients.waiting()).isEqualTo(1);
  }

  @Test
  void commandsAreSentInOrderAndEachIsAnswered() {
    submit(listener, 1, 2);
    submit(listener, 3, 1);
    assertThat(broadcasted()).containsExactly(1L, 2L, 3L);
    apply(1);
    apply(2);
    assertThat(reported()).containsExactly("1 at 11 r1", "2 at 12 r2");
    assertThat(clients.waiting()).isEqualTo(1);
  }

  @Test
  void aRepeatedPendingCommandIsNotSentAgain() {
    submit(listener, 1, 2);
    broadcasted();
    submit(listener, 1, 3);
    assertThat(broadcasted()).containsExactly(3L);
    apply(1);
    assertThat(reported()).containsExactly("1 at 11 r1");
  }

  @Test
  void commandsAfterAGapStartANewSequence() {
    submit(listener, 1, 1);
    submit(listener, 5, 1);
    assertThat(broadcasted()).containsExactly(1L, 5L);
    assertThat(clients.waiting()).isEqualTo(1);
  }

  @Test
  void appliedCommandsAreAnsweredFromTheSessionTable() {
    submit(listener, 1, 2);
    broadcasted();
    apply(1);
    apply(2);
    reported();
    submit(listener, 1, 3);
    assertThat(reported()).containsExactly("1 at 11 r1", "2 at 12 r2");
    assertThat(broadcasted()).containsExactly(3L);
  }

  @Test
  void commandsAboveTheLimitAreRefused() {
    submit(listener, 1, 6);
    assertThat(reported()).containsExactly("refused 5 overloaded");
    clients.sendPending(Optional.empty());
    assertThat(broadcasted()).containsExactly(1L, 2L, 3L, 4L);
    apply(1);
    reported();
    submit(listener, 5, 1);
    assertThat(reported()).isEmpty();
  }

  @Test
  void aNewConnectionReceivesTheAnswersOfTheOldOne() {
    submit(new Listener("old "), 1, 1);
    submit(new Listener("new "), 1, 1);
    apply(1);
    assertThat(reported()).containsExactly("new 1 at 11 r1");
  }

  @Test
  void aDetachedClientReceivesNoAnswers() {
    submit(listener, 1, 2);
    clients.detach(session, new Listener("another "));
    apply(1);
    assertThat(reported()).as("only its own connection detaches it").hasSize(1);
    clients.detach(session, listener);
    apply(2);
    assertThat(reported()).isEmpty();
    assertThat(clients.waiting()).isZero();
    assertThat(harness.timers()).isZero();
  }

  @Test
  void anExpiredSessionIsReportedOnce() {
    submit(listener, 1, 3);
    clients.expired(session);
    clients.expired(session);
    assertThat(reported()).containsExactly("expired");
    assertThat(clients.waiting()).isZero();
  }

  @Test
  void aRepeatedCommandThatANodeHasWithdrawnIsRejectedAsOverload() {
    table.get(session).answer(TooLarge.withLimit(0));

    submit(listener, 1, 1);

    assertThat(reported()).singleElement().asString().contains("OVERLOADED");
  }

  @Test
  void theSessionThatHasWaitedLongestGetsTheRoomInTheLog() {
    byte[] large = new byte[1 << 20];
    ClientSessions queueing = clients(harness.context(Settings.DEFAULTS));
    queueing.submit(new ClientSessions.Run(session, 1, 0, List.of(large)), DEADLINE, listener);
    queueing.submit(new ClientSessions.Run(78, 5, 0, List.of(large)),
        Deadline.after(1, 60 * SECOND), listener);
    queueing.submit(new ClientSessions.Run(session, 2, 0, List.of(large)),
        Deadline.after(2, SECOND), listener);
    assertThat(broadcasted()).containsExactly(1L);

    queueing.answered(session, 1, List.of(applied(10, "")));
    queueing.sendPending(Optional.empty());

    assertThat(broadcasted()).containsExactly(5L);
  }

  /** The log has room for one command, of 0.6 s. */
  private void submitToSlowMachine(long sequence, long usedMillis) {
    throttle.applied(1, 600_000_000);
    clients.submit(new ClientSessions.Run(session, sequence, 0, List.of(bytes("c"))),
        Deadline.of(new CallerTime.Limit(10_000, usedMillis), harness.nanos(), SECOND), listener);
    clients.sendPending(Optional.empty());
  }

  @Test
  void aCommandIsWithdrawnWhenItsCallerHasTooLittleTimeLeftAlsoWithoutRoom() {
    submitToSlowMachine(1, 0);
    broadcast.take();

    submitToSlowMachine(2, 9_000);
    submitToSlowMachine(3, 0);

    assertThat(broadcast.take()).containsExactly(LogEntry.withdrawal(session, 2, 0));
  }

  @Test
  void aCommandWaitsAsLongAsItsCallerAlthoughTheNodeHasAShorterTimeOut() {
    submitToSlowMachine(1, 0);

    clients.expireDeadlines(9 * SECOND);
    assertThat(reported()).isEmpty();

    clients.expireDeadlines(10 * SECOND);
    assertThat(reported()).containsExactly("refused 1");
  }

  @Test
  void theWaitingCommandsOfAClosingClientAreWithdrawn() {
    submitToSlowMachine(1, 0);
    submitToSlowMachine(2, 0);
    broadcast.take();

    nanosUntilClose = SECOND;
    clients.sendPending(Optional.empty());

    assertThat(broadcast.take()).containsExactly(LogEntry.withdrawal(session, 2, 0));
  }

  @Test
  void aClosingNodeAnswersWhatHasEnteredAndThenSendsTheClientElsewhere() {
    submitToSlowMachine(1, 0);
    submitToSlowMachine(2, 0);
    broadcast.take();

    throttle.closeAt(harness.nanos() + SECOND);
    clients.sendPending(Optional.empty());
    assertThat(reported()).isEmpty();
    apply(1);
    clients.sendPending(Optional.empty());

    assertThat(reported()).containsExactly("1 at 11 r1", "refused 2");
    assertThat(broadcast.take()).isEmpty();
    assertThat(clients.waiting()).isZero();
  }

  @Test
  void underOverloadTheCommandsOfAllSessionsEnterInTheOrderOfTheirAge() {
    ClientSessions queueing = clients(harness.context(Settings.DEFAULTS));
    throttle.applied(1, SECOND / 3);
    List<byte[]> one = List.of(bytes("c"));
    queueing.submit(new ClientSessions.Run(79, 1, 0, List.of(bytes("a"), bytes("b"), bytes("c"))),
        Deadline.after(0, 60 * SECOND), listener);
    long[][] sessionAndSequence = {{session, 10}, {78, 20}, {session, 11}, {session, 12}};
    for (int i = 0; i < sessionAndSequence.length; i++) {
      long[] next = sessionAndSequence[i];
      queueing.submit(new ClientSessions.Run(next[0], next[1], 0, one),
          Deadline.after(i + 1, 60 * SECOND), listener);
    }
    broadcast.take();

    queueing.answered(79, 1, List.of(applied(10, ""), applied(10, ""), applied(10, "")));
    queueing.sendPending(Optional.empty());

    assertThat(broadcasted()).containsExactly(10L, 20L, 11L);
  }

  @Test
  void overdueCommandsAreRefusedFromTheFirstOn() {
    submit(listener, 1, 3);
    clients.expireDeadlines(SECOND - 1);
    assertThat(reported()).isEmpty();
    clients.expireDeadlines(SECOND);
    assertThat(reported()).containsExactly("refused 1");
    assertThat(clients.waiting()).isZero();
    apply(1);
    assertThat(reported()).isEmpty();
  }

  @Test
  void aNewLeaderReceivesAllPendingCommands() {
    submit(listener, 1, 2);
    broadcasted();
    clients.sendAgain();
    assertThat(broadcasted()).containsExactly(1L, 2L);
  }

  @Test
  void aClientLearnsWhichCommandsItsClosedSessionHasNotApplied() {
    submit(listener, 1, 1);
    apply(1);
    clients.detach(session, listener);
    table.expire(InstanceId.of(20), 10_000, 1_000);
    reported();
    submit(listener, 1, 3);
    clients.expired(session);
    assertThat(reported()).containsExactly("expired before 2");
  }
}
