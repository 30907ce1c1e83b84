package io.synod.replication.session;

import static io.synod.testkit.fake.LayerHarness.applied;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.replication.Machines;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Deadline;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Commands are sent in order and repeated from the first one until they are applied or time out.
 */
class PendingCommandsTest {
  private final LayerHarness harness = new LayerHarness();
  private final List<String> sent = new ArrayList<>();
  private final List<String> reported = new ArrayList<>();
  private int room = Integer.MAX_VALUE;
  private long session = 4;
  private final Intake intake =
      Machines.intake(harness.context(Settings.DEFAULTS), new Leader(), harness);
  private final PendingCommands pendingCommands = new PendingCommands(() -> session, 1, intake);

  private final class Leader extends ForwardingBroadcast {
    Leader() {
      super(new FakeBroadcast());
    }

    @Override
    public boolean leading() {
      return true;
    }

    @Override
    public SubmitResult broadcast(byte[] entry) {
      return send(entry) ? SubmitResult.ACCEPTED : SubmitResult.OVERLOADED;
    }
  }

  private boolean send(byte[] entry) {
    if (room == 0) {
      return false;
    }
    room--;
    ByteBuffer in = ByteBuffer.wrap(entry);
    assertThat(in.get()).isEqualTo(LogEntry.COMMAND);
    sent.add(in.getLong() + "/" + in.getLong() + " answered<" + in.getLong()
        + " " + (char) in.get());
    return true;
  }

  private void add(String tag, long deadlineMillis) {
    add(0, tag, deadlineMillis);
  }

  private void add(long sequence, String tag, long deadlineMillis) {
    Deadline deadline = Deadline.after(0, deadlineMillis * 1_000_000);
    pendingCommands.add(
        new Pending(sequence, 0, bytes(tag), deadline, new PendingCommands.Waiter() {
      @Override
      public void answered(long number, Outcome outcome) {
        reported.add(outcome instanceof Outcome.Rejected no ? tag + " " + no.reason()
            : tag + " applied as " + number + " at " + ((Outcome.Applied) outcome).instance());
      }

      @Override
      public void expired(long number) {
        reported.add(tag + " expired as " + number);
      }

      @Override
      public void timedOut(long number, boolean wasSent) {
        reported.add(tag + (wasSent ? " sent" : " never sent"));
      }
    }));
  }

  private List<String> take(List<String> from) {
    List<String> taken = List.copyOf(from);
    from.clear();
    return taken;
  }

  private void three() {
    add("a", 1000);
    add("b", 1000);
    add("c", 1000);
  }

  @Test
  void aClosingNodeRejectsWhatItCannotAwaitAndKeepsWhatHasEntered() {
    intake.throttle().applied(1, 600_000_000);
    intake.throttle().closeAt(harness.nanos() + 2_000_000_000L);
    add("a", 10_000);
    add("b", 10_000);
    add("c", 10_000);

    pendingCommands.sendPending();
    pendingCommands.sendPending();

    assertThat(sent).containsExactly("4/1 answered<1 a");
    assertThat(reported).containsExactly("b CLOSED", "c CLOSED");
    assertThat(pendingCommands.size()).isEqualTo(1);
  }

  @Test
  void commandsAreNumberedInTheOrderOfSending() {
    three();
    assertThat(sent).isEmpty();
    pendingCommands.sendPending();
    assertThat(sent).containsExactly("4/1 answered<1 a", "4/2 answered<1 b", "4/3 answered<1 c");
    assertThat(pendingCommands.answered(1, List.of(applied(7, "x")))).isTrue();
    assertThat(reported).containsExactly("a applied as 1 at 7");
    sent.clear();
    add("d", 1000);
    pendingCommands.sendPending();
    assertThat(sent).as("the first result has arrived").containsExactly("4/4 answered<2 d");
  }

  @Test
  void refusedCommandsWaitInOrder() {
    three();
    room = 1;
    pendingCommands.sendPending();
    assertThat(sent).hasSize(1);
    assertThat(pendingCommands.hasUnsent()).isTrue();
    room = 5;
    pendingCommands.sendPending();
    assertThat(sent).extracting(s -> s.charAt(s.length() - 1)).containsExactly('a', 'b', 'c');
    assertThat(pendingCommands.hasUnsent()).isFalse();
  }

  @Test
  void withoutAnAnswerCommandsAreSentAgainWithTheSameNumbers() {
    three();
    pendingCommands.sendPending();
    List<String> first = take(sent);
    harness.advance(10);
    assertThat(take(sent)).isEqualTo(first);
    harness.advance(15);
    pendingCommands.answered(1, List.of(applied(7, "x")));
    harness.advance(5);
    assertThat(sent).as("an answer is no silence").isEmpty();
    harness.advance(5);
    assertThat(sent).isEqualTo(first.subList(1, 3));
  }

  @Test
  void anAnswerIsAcceptedOnlyForTheNextCommand() {
    three();
    pendingCommands.sendPending();
    assertThat(pendingCommands.answered(2, List.of(applied(7, "x")))).isFalse();
    assertThat(reported).isEmpty();
    pendingCommands.rewind();
    assertThat(pendingCommands.answered(1, List.of(applied(7, "x"))))
        .as("also while it waits to go again").isTrue();
    assertThat(pendingCommands.answered(1, List.of(applied(7, "x")))).as("a copy").isFalse();
  }

  @Test
  void noTimerRunsWhenAllCommandsAreApplied() {
    add("a", 1000);
    pendingCommands.sendPending();
    assertThat(harness.timers()).isEqualTo(1);
    pendingCommands.answered(1, List.of(applied(7, "x")));
    assertThat(pendingCommands.isEmpty()).isTrue();
    assertThat(harness.timers()).isZero();
  }

  @Test
  void afterATimeoutOnlyUnsentCommandsAreRemoved() {
    three();
    room = 1;
    pendingCommands.sendPending();
    room = 0;
    pendingCommands.expireDeadlines(999_999_999);
    assertThat(reported).isEmpty();
    pendingCommands.expireDeadlines(1_000_000_000);
    assertThat(take(reported)).as("the second had its number: it was tried")
        .containsExactly("a sent", "b sent", "c never sent");
    pendingCommands.expireDeadlines(2_000_000_000);
    assertThat(reported).as("each is told once").isEmpty();
    sent.clear();
    room = 9;
    pendingCommands.rewind();
    pendingCommands.sendPending();
    assertThat(sent).containsExactly("4/1 answered<1 a", "4/2 answered<1 b");
    pendingCommands.answered(1, List.of(applied(3, "x")));
    pendingCommands.answered(2, List.of(applied(3, "x")));
    assertThat(reported).as("too late to tell").isEmpty();
  }

  @Test
  void onlyOverdueCommandsTimeOut() {
    add("a", 10);
    add("b", 20);
    pendingCommands.expireDeadlines(10_000_000);
    assertThat(reported).containsExactly("a never sent");
    pendingCommands.sendPending();
    assertThat(sent).containsExactly("4/1 answered<1 b");
  }

  @Test
  void afterAnExpiredSessionUnnumberedCommandsUseTheNextOne() {
    three();
    room = 2;
    pendingCommands.sendPending();
    room = 0;
    add("d", 1000);
    pendingCommands.expired(Long.MAX_VALUE);
    assertThat(take(reported))
        .containsExactly("a expired as 1", "b expired as 2", "c expired as 3");
    assertThat(harness.timers()).isZero();
    session = 9;
    room = 9;
    sent.clear();
    pendingCommands.sendPending();
    assertThat(sent).containsExactly("9/1 answered<1 d");
  }

  @Test
  void commandsOfAClientKeepTheirNumbers() {
    pendingCommands.skip(4);
    assertThat(pendingCommands.nextSequence()).isEqualTo(5);
    assertThat(pendingCommands.firstSequence()).isEqualTo(5);
    add(5, "a", 1000);
    add(6, "b", 1000);
    assertThat(pendingCommands.firstSequence()).isEqualTo(5);
    pendingCommands.sendPending();
    assertThat(sent).containsExactly("4/5 answered<0 a", "4/6 answered<0 b");
    pendingCommands.answered(5, List.of(applied(1, "x")));
    assertThat(pendingCommands.firstSequence()).isEqualTo(6);
    assertThat(pendingCommands.nextSequence()).isEqualTo(7);
    assertThat(pendingCommands.drop()).isEqualTo(1);
    assertThat(pendingCommands.isEmpty()).isTrue();
    assertThat(harness.timers()).isZero();
  }
}
