package io.synod.replication.apply;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static io.synod.testkit.fake.LayerHarness.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.message.ReplicationMessage.Skip;
import io.synod.api.message.ReplicationMessage.Skip.SkipStatus;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.Machines;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import io.synod.replication.log.LogPosition;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A command that no replica can apply is skipped by all replicas or by none. */
class CommandSkipperTest {
  private static final Value OPEN = Batch.encode(1, List.of(LogEntry.open(7, 1, InstanceId.NONE)));
  private static final Value BROKEN = Batch.encode(2, List.of(
      LogEntry.command(1, 1, 0, bytes("a")), LogEntry.command(1, 2, 0, bytes("throw")),
      LogEntry.command(1, 3, 0, bytes("b"))));
  private static final Value COPY =
      Batch.encode(3, List.of(LogEntry.command(1, 2, 0, bytes("throw"))));
  private static final Value SKIP =
      Batch.encode(4, List.of(LogEntry.skip(new LogPosition(at(2), 1))));

  /** One replica that applies commands, with this setting. */
  private static final class Replica implements Applier.Callers {
    private final LayerHarness harness;
    private final FakeBroadcast broadcast = new FakeBroadcast();
    private final ListMachine machine = new ListMachine();
    private final List<String> reported = new ArrayList<>();
    private final MachineSide applier;
    private final CommandSkipper skipper;

    Replica(NodeId self, String skip) {
      harness = new LayerHarness(self, new Incarnation(3));
      var context = harness.context(Settings.DEFAULTS.with(ReplicationSettings.SKIP, skip));
      applier = Machines.side(context, machine, this);
      skipper = new CommandSkipper(
          context, broadcast, applier, new LeaderForwarder(context, broadcast),
          () -> List.of(N1, N2, N3), FailureDetector.of(context, broadcast));
    }

    Replica reads(Value... log) {
      for (int i = 0; i < log.length; i++) {
        deliver(at(i + 1L), log[i]);
      }
      skipper.start();
      return this;
    }

    void deliver(InstanceId instance, Value value) {
      skipper.add(instance, value);
    }

    /** What it has told that node about commands to skip. */
    List<SkipStatus> toldTo(NodeId node) {
      return harness.takeSent().stream().filter(sent -> sent.to().equals(node))
          .map(sent -> ((Skip) sent.message()).status()).distinct().toList();
    }

    void hears(NodeId from, SkipStatus status) {
      skipper.onMessage(from, new Skip(at(2), 1, status));
    }

    @Override
    public void opened(long nonce, long session) {}

    @Override
    public void answered(long session, long sequence, List<Outcome> outcomes) {
      reported.add(sequence + " " + text(outcomes.get(0)));
    }

    @Override
    public void expired(long session) {}
  }

  @Test
  void withoutASkipSettingAReplicaStopsAndNamesTheCommand() {
    Replica replica = new Replica(N1, "").reads(OPEN);
    assertThatThrownBy(() -> replica.deliver(at(2), BROKEN))
        .isInstanceOf(ApplyFailedException.class)
        .hasMessageContainingAll("command 2:1 (instance 2, position 1 in it)", "broken",
            "synod.replication.skip = 2:1");
  }

  @Test
  void onlyTheNamedCommandIsSkippedWhenAllReplicasWait() {
    Replica replica = new Replica(N1, "2:1").reads(OPEN);
    replica.broadcast.leading(true);
    replica.deliver(at(2), BROKEN);
    replica.deliver(at(3), COPY);
    replica.harness.advance(300);
    assertThat(replica.toldTo(N2)).containsExactly(SkipStatus.WANTED);
    assertThat(replica.applier.applied()).isEqualTo(at(1));
    assertThat(replica.skipper.timeMillis()).as("the log's time goes on").isEqualTo(3);
    replica.hears(N2, SkipStatus.WAITS);
    replica.harness.advance(300);
    assertThat(replica.broadcast.take()).as("one may still have applied it").isEmpty();
    replica.hears(N3, SkipStatus.WAITS);
    replica.harness.advance(300);
    assertThat(replica.broadcast.take())
        .containsExactly(LogEntry.skip(new LogPosition(at(2), 1)));

    replica.deliver(at(4), SKIP);

    assertThat(replica.applier.applied()).isEqualTo(at(4));
    assertThat(replica.machine.history()).isEqualTo("a@2/2 b@2/2 ");
    assertThat(replica.reported).hasSize(4);
    assertThat(replica.reported.get(1)).startsWith("2 Rejected[reason=SKIPPED");
    assertThat(replica.reported.get(3)).as("a copy").isEqualTo(replica.reported.get(1));
    replica.harness.advance(1_000);
    assertThat(replica.harness.timers()).isZero();
  }

  @Test
  void anAskedReplicaWaitsOrReportsThatItHasAppliedTheCommand() {
    Replica before = new Replica(N2, "").reads(OPEN);
    before.hears(N1, SkipStatus.WANTED);
    assertThat(before.toldTo(N1)).containsExactly(SkipStatus.WAITS);
    before.deliver(at(2), BROKEN);
    assertThat(before.applier.applied()).isEqualTo(at(1));

    Replica after = new Replica(N3, "").reads(OPEN, COPY);
    after.hears(N1, SkipStatus.WANTED);
    assertThat(after.toldTo(N1)).containsExactly(SkipStatus.APPLIED);
  }

  @Test
  void aNodeThatGetsNoLogHoldsBackOnlyWhatItHas() {
    NodeId auxiliary = NodeId.of("aux");

    assertThat(new Replica(N1, "2:1").reads(OPEN).skipper.holdsBack()).isTrue();
    assertThat(new Replica(auxiliary, "2:1").reads(OPEN).skipper.holdsBack())
        .as("it needs a snapshot to delete its votes").isFalse();
    assertThat(new Replica(auxiliary, "2:1").reads(OPEN, BROKEN).skipper.holdsBack()).isTrue();
  }

  @Test
  void aLogThatDoesNotFitIntoMemoryIsAppliedWhileItIsRead() {
    Replica replica = new Replica(N1, "");
    replica.deliver(at(1), OPEN);
    replica.deliver(at(2), BROKEN);
    replica.skipper.applyBeyond(BROKEN.size());
    assertThat(replica.applier.applied()).isEqualTo(at(1));
  }

  @Test
  void aNamedCommandWaitsForItsSkipAlsoIfMemoryIsShort() {
    Replica replica = new Replica(N1, "2:1");
    replica.deliver(at(1), OPEN);
    replica.deliver(at(2), BROKEN);
    replica.deliver(at(3), COPY);
    replica.skipper.applyBeyond(0);
    assertThat(replica.applier.applied()).isEqualTo(at(1));
    replica.deliver(at(4), SKIP);
    replica.skipper.applyBeyond(0);
    assertThat(replica.applier.applied()).isEqualTo(at(4));
    assertThat(replica.machine.history()).isEqualTo("a@2/2 b@2/2 ");
  }

  @Test
  void aCommandThatAReplicaHasAppliedIsNotSkipped() {
    Replica replica = new Replica(N1, "2:1").reads(OPEN);
    replica.deliver(at(2), BROKEN);
    assertThatThrownBy(() -> replica.hears(N2, SkipStatus.APPLIED))
        .isInstanceOf(ApplyFailedException.class);
    assertThat(replica.harness.notes()).last().asString()
        .contains("n2 has applied command 2:1", "the cause is this node");
  }

  @Test
  void aReplicaThatHasAppliedASkippedCommandStops() {
    Replica replica = new Replica(N1, "").reads(OPEN, Batch.encode(2, List.of(
        LogEntry.command(1, 1, 0, bytes("a")), LogEntry.command(1, 2, 0, bytes("works here")))));
    assertThatThrownBy(() -> replica.deliver(at(3), SKIP))
        .hasMessageContaining("has applied command 2:1, which the others have skipped");
  }

  @Test
  void aReplicaFindsSkippedCommandsInItsLog() {
    Replica replica = new Replica(N1, "").reads(OPEN, BROKEN, COPY, SKIP);
    assertThat(replica.applier.applied()).isEqualTo(at(4));
    assertThat(replica.machine.history()).isEqualTo("a@2/2 b@2/2 ");
  }

  @Test
  void aReplicaThatIsBehindLearnsSkippedCommandsInTime() {
    Replica ahead = new Replica(N1, "").reads(OPEN, BROKEN, COPY, SKIP);
    ahead.skipper.tellSkipped(N3, at(3));
    assertThat(ahead.toldTo(N3)).isEmpty();
    ahead.skipper.tellSkipped(N3, at(2));
    assertThat(ahead.toldTo(N3)).containsExactly(SkipStatus.SKIPPED);

    Replica behind = new Replica(N3, "").reads(OPEN);
    behind.hears(N1, SkipStatus.SKIPPED);
    behind.deliver(at(2), BROKEN);
    assertThat(behind.applier.applied()).as("the log itself has to say it").isEqualTo(at(1));
    behind.deliver(at(3), COPY);
    behind.deliver(at(4), SKIP);
    assertThat(behind.machine.history()).isEqualTo("a@2/2 b@2/2 ");
  }

  @Test
  void aCommandDecidedAgainLaterIsSkipped() {
    Replica replica = new Replica(N1, "2:1").reads(OPEN);
    replica.broadcast.decided(1);
    replica.harness.advance(15_000);
    replica.broadcast.leading(true);
    replica.harness.advance(300);
    replica.deliver(at(2), BROKEN);
    assertThat(replica.applier.applied()).isEqualTo(at(1));
  }

  @Test
  void anEntryThatIsNoCommandIsNotSkipped() {
    Replica replica = new Replica(N1, "2:9,77:0").reads(OPEN);
    replica.broadcast.leading(true);
    replica.broadcast.decided(2);
    replica.deliver(at(2), COPY);
    replica.harness.advance(300);
    assertThat(replica.harness.notes()).last().asString().contains("there is no command at 2:9");
    assertThat(replica.applier.applied()).isEqualTo(at(2));
    replica.harness.advance(10_000);
    assertThat(replica.harness.notes()).last().asString().contains("the log ends before 77:0");
    assertThat(replica.broadcast.take()).isEmpty();
  }
}
