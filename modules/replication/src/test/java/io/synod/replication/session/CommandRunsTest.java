package io.synod.replication.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.replication.Machines;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Deadline;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Commands that wait together share an entry. */
class CommandRunsTest {
  private static final Deadline DEADLINE = Deadline.after(0, 1_000_000_000);

  private final LayerHarness harness = new LayerHarness();
  private final List<List<Long>> entries = new ArrayList<>();
  private final List<Boolean> timedOutAfterSending = new ArrayList<>();
  private int level = Feature.COMMAND_RUNS.level();
  private int mostCommands = 3;
  private boolean isFull;

  private final class Leader extends ForwardingBroadcast implements PendingCommands.Waiter {
    Leader() {
      super(new FakeBroadcast());
    }

    @Override
    public boolean leading() {
      return true;
    }

    @Override
    public RunLimit acceptRuns(ToIntFunction<byte[]> commands) {
      return new RunLimit(mostCommands, 100);
    }

    @Override
    public SubmitResult broadcast(byte[] entry) {
      entries.add(CommandRun.split(entry).stream().map(LogEntry::sequence).toList());
      return isFull ? SubmitResult.OVERLOADED : SubmitResult.ACCEPTED;
    }

    @Override
    public void answered(long sequence, Outcome outcome) {}

    @Override
    public void expired(long sequence) {}

    @Override
    public void timedOut(long sequence, boolean sent) {
      timedOutAfterSending.add(sent);
    }
  }

  private PendingCommands send(int... sizes) {
    Leader leader = new Leader();
    Intake usual = Machines.intake(harness.context(Settings.DEFAULTS), leader, harness);
    PendingCommands commands = new PendingCommands(() -> 4, 1, new Intake(usual.admission(),
        usual.throttle(), usual.forwarder(), () -> level, usual.runs(), usual.retransmissions()));
    for (int size : sizes) {
      commands.add(new Pending(0, 0, new byte[size], DEADLINE, leader));
    }
    commands.sendPending();
    return commands;
  }

  @Test
  void aRunEndsAtTheLimitsOfTheBroadcast() {
    send(1, 1, 1, 1, 1, 200, 30, 30, 30);

    assertThat(entries).hasToString("[[1, 2, 3], [4, 5], [6], [7, 8], [9]]");
  }

  @Test
  void aRunIsSentAgainAsItWas() {
    PendingCommands commands = send(1, 1);
    commands.rewind();
    commands.add(new Pending(0, 0, new byte[1], DEADLINE, null));
    commands.sendPending();
    assertThat(entries).hasToString("[[1, 2], [1, 2], [3]]");
  }

  @Test
  void belowItsLevelEachCommandHasItsOwnEntry() {
    level--;
    send(1, 1);

    assertThat(entries).hasToString("[[1], [2]]");
  }

  @Test
  void aRunTakesNoMoreThanTheThrottleAllows() {
    mostCommands = 30;
    send(IntStream.range(0, 60).map(any -> 0).toArray());

    assertThat(entries).extracting(List::size).containsExactly(30, 2);
  }

  @Test
  void theLaterCommandsOfARefusedRunCanStillBeRejected() {
    isFull = true;
    send(1, 1, 1).expireDeadlines(DEADLINE.end());

    assertThat(timedOutAfterSending).containsExactly(true, false, false);
  }

  @Test
  void onlyTheUnansweredCommandsOfARunAreSentAgain() {
    PendingCommands commands = send(1, 1, 1);
    commands.answered(1, List.of(new Outcome.Indeterminate("any")));
    harness.advance(10);

    assertThat(entries).hasToString("[[1, 2, 3], [2, 3]]");
  }
}
