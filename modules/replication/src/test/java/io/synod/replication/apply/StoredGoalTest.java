package io.synod.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.NumberedGoal;
import io.synod.replication.session.SessionTable;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The goal for the members is a function of the log. */
class StoredGoalTest {
  private final ListMachine list = new ListMachine();
  private final Applier applier = applier();

  /** A command has the number of acceptors, and is rejected afterwards if more follows. */
  private Applier applier() {
    StateMachine choosing = new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return list;
      }

      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        context.wantMembers(goal(command.get()));
        if (command.hasRemaining()) {
          throw new CommandRejectedException("on second thought");
        }
        return new byte[0];
      }
    };
    return new Applier(choosing, new SessionTable(), new Nobody(), 1000, () -> false);
  }

  private static final class Nobody implements Applier.Callers {
    @Override
    public void opened(long nonce, long session) {}

    @Override
    public void answered(long session, long sequence, List<Outcome> outcomes) {}

    @Override
    public void expired(long session) {}
  }

  private static MemberGoal goal(int acceptors) {
    return new MemberGoal(
        List.of(Seat.parse("a@a:1"), Seat.parse("b@[::1]:1")), acceptors, Duration.ofSeconds(5));
  }

  private MemberGoal after(byte[]... entries) {
    applier.deliver(applier.applied().next(), Batch.encode(1, List.of(entries)));
    return applier.state().goal().goal();
  }

  private void begin(int level) {
    after(LogEntry.format(level), LogEntry.open(1, 1, InstanceId.NONE));
  }

  private static byte[] entry(long number, int acceptors) {
    return new NumberedGoal(number, goal(acceptors)).entry();
  }

  private static byte[] command(long sequence, String bytes) {
    return LogEntry.command(1, sequence, 0, HexFormat.of().parseHex(bytes));
  }

  @Test
  void aLateDuplicateDoesNotUndoTheGoalOfACommand() {
    begin(5);
    assertThat(after(entry(1, 1))).isEqualTo(goal(1));
    assertThat(after(command(1, "02"), entry(1, 1))).isEqualTo(goal(2));
  }

  @Test
  void aRejectedCommandSetsNothing() {
    begin(5);
    assertThat(after(command(1, "01"), command(2, "0200"))).isEqualTo(goal(1));
  }

  @Test
  void invalidGoalsAndDamagedEntriesSetNothing() {
    begin(5);
    assertThat(after(command(1, "03"), entry(1, 3)).isNone()).isTrue();
    for (int length = 1; length < entry(1, 1).length; length++) {
      assertThat(after(Arrays.copyOf(entry(1, 1), length)).isNone()).isTrue();
    }
  }

  @Test
  void aLogThatAnEarlierReleaseMayApplyTakesNone() {
    begin(4);
    assertThat(after(entry(1, 1), command(1, "01")).isNone()).isTrue();
  }

  @Test
  void aGroupTakesNone() {
    applier.goal().belongsToGroup();
    begin(5);
    assertThat(after(entry(1, 1), command(1, "01")).isNone()).isTrue();
  }

  @Test
  void aSnapshotKeepsItButANewClusterDoesNot() throws IOException {
    begin(5);
    after(entry(1, 2));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new StateSnapshots(applier).take(KnownConfigurations.initial(LayerHarness.THREE))
        .writeTo(bytes);
    Applier restored = applier();

    new StateSnapshots(restored).restore(new ByteArrayInputStream(bytes.toByteArray()));

    assertThat(restored.goal().numbered()).isEqualTo(new NumberedGoal(1, goal(2)));
    restored.beginCluster(1);
    assertThat(restored.state().goal().goal().isNone()).isTrue();
  }
}
