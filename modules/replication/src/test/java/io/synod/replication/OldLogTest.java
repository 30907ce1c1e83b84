package io.synod.replication;

import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Formats;
import io.synod.api.format.QuickHash;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Value;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.legacy.OldSnapshot;
import io.synod.peers.liveness.FailureDetector;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogDigests;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A log that release a82f4a2 has begun, whose sessions end after 10 s. */
class OldLogTest {
  private static final byte[] OLD_OPEN = {1, 0, 0, 0, 0, 0, 0, 0, 42};
  private static final KnownConfigurations ERAS = KnownConfigurations.initial(LayerHarness.THREE);
  private static final List<Value> UPGRADED = List.of(
      Value.SKIP,
      batch(1_000, command(1, 1, "without-session")),
      batch(1_500, OLD_OPEN, OLD_OPEN, command(1, 1, "a")),
      batch(1_900, command(1, 1, "a"), command(1, 2, "b"), command(2, 2, "too-early")),
      batch(9_000, LogEntry.keepAlive(1)),
      batch(12_000, OLD_OPEN),
      batch(12_100, command(2, 1, "expired"), command(1, 3, "c"), command(3, 1, "d")),
      batch(12_200, LogEntry.limits(0, Limits.DEFAULT), LogEntry.open(7, 77, InstanceId.NONE)),
      batch(12_150, OLD_OPEN, command(1, 4, "never-acknowledged"), command(4, 1, "neither")),
      batch(12_300, command(77, 1, "e")));

  private static final class Copy {
    private final ListMachine machine = new ListMachine();
    private final LogDigests digests = new LogDigests();
    private final Replica replica = new Replica(
        new LayerHarness().context(
            Settings.DEFAULTS.with(ReplicationSettings.SESSION_TIMEOUT, Duration.ofSeconds(10))),
        new FakeBroadcast(), machine, new FakeNode(List.of()),
        Formats.ofPeers((peer, feature) -> false),
        FailureDetector.of(new LayerHarness().context(Settings.DEFAULTS), new FakeBroadcast()));

    Copy() {
      replica.start();
    }

    Copy deliver(List<Value> values) {
      for (Value value : values) {
        digests.add(replica.applied().next(), value);
        replica.deliver(replica.applied().next(), value);
      }
      return this;
    }

    Copy restore(byte[] snapshot, InstanceId last) {
      digests.replaceBy(
          Machines.restore(new LayerHarness().context(Settings.DEFAULTS), replica, snapshot, last));
      return this;
    }

    byte[] snapshot() {
      return Machines.snapshot(replica, ERAS, digests);
    }
  }

  private static Value batch(long millis, byte[]... entries) {
    return Batch.encode(millis, List.of(entries));
  }

  private static byte[] command(long session, long sequence, String text) {
    return LogEntry.command(session, sequence, 0, bytes(text));
  }

  @Test
  void commandsHaveTheEffectThatTheyHadInThatRelease() {
    assertThat(new Copy().deliver(UPGRADED).machine.history())
        .isEqualTo("a@3/1500 b@4/1900 c@7/12100 d@7/12100 e@10/12300 ");
  }

  @Test
  void replicasAgreeWhereverTheyTookASnapshot() throws IOException {
    Copy replayed = new Copy().deliver(UPGRADED);
    for (int last = 0; last <= UPGRADED.size(); last++) {
      Copy restored = new Copy()
          .restore(new Copy().deliver(UPGRADED.subList(0, last)).snapshot(), at(last))
          .deliver(UPGRADED.subList(last, UPGRADED.size()));
      assertThat(restored.machine.history()).as("after %s", last)
          .isEqualTo(replayed.machine.history());
      assertThat(restored.digests.last()).as("after %s", last).isEqualTo(replayed.digests.last());
    }
  }

  @Test
  void anOldEntryInANumberedLogIsMalformedAndStopsNobody() throws IOException {
    for (byte[] first : List.of(LogEntry.limits(0, Limits.DEFAULT), LogEntry.format(2),
        LogEntry.open(7, 77, InstanceId.NONE))) {
      Copy replayed = new Copy().deliver(List.of(batch(1, first)));
      Copy restored = new Copy().restore(replayed.snapshot(), at(1));
      for (Copy copy : List.of(replayed, restored)) {
        copy.deliver(List.of(batch(2, OLD_OPEN, command(1, 1, "a"))));
        assertThat(copy.machine.history()).isEmpty();
      }
      assertThat(restored.digests.last()).isEqualTo(replayed.digests.last());
    }
  }

  @Test
  void malformedEntriesOfAnOldLogHaveNoEffect() {
    Copy copy = new Copy().deliver(List.of(batch(1, OLD_OPEN, new byte[0], new byte[] {0, 1},
        new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 1}, new byte[] {9}, command(1, 1, "a"))));
    assertThat(copy.machine.history()).isEqualTo("a@1/1 ");
  }

  @Test
  void aReplicaThatHasSkippedTheOldEntriesHasAnotherDigest() {
    LogDigests skipping = new LogDigests();
    UPGRADED.forEach(
        value -> skipping.add(skipping.last().instance().next(), QuickHash.of(value.bytes())));
    assertThat(new Copy().deliver(UPGRADED).digests.has(skipping.last())).isFalse();
  }

  @Test
  void logsThatDifferAfterTheUpgradeHaveDifferentDigests() {
    Copy one = new Copy().deliver(UPGRADED).deliver(List.of(batch(13_000, command(77, 2, "x"))));
    Copy other = new Copy().deliver(UPGRADED).deliver(List.of(batch(13_000, command(77, 2, "y"))));
    assertThat(one.digests.has(other.digests.last())).isFalse();
  }

  @Test
  void laterContentThatBeginsLikeAnOldSnapshotIsNotTakenForOne() {
    long first = 2L << Integer.SIZE;
    byte[] start = ByteBuffer.allocate(LogDigests.HEADER).putLong(first).putInt(5).array();
    assertThat(OldSnapshot.beginsWith(start, at(5))).isTrue();
    assertThat(OldSnapshot.beginsWith(start, InstanceId.of(first + 4))).isFalse();
  }
}
