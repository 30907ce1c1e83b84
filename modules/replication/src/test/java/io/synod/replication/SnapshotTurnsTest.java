package io.synod.replication;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.MachineReport;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.replication.machine.MachineReports;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The turns of n1. */
class SnapshotTurnsTest {
  private static final List<NodeId> ALL = List.of(N1, N2, N3);
  private static final MachineReport TAKING = new MachineReport(false, true);

  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final MachineReports reports = new MachineReports(context, Machines.calls(context),
      () -> InstanceId.NONE, Formats.ofPeers((peer, feature) -> !peer.equals(N3)), () -> ALL,
      () -> ALL);

  private SnapshotTurns ledBy(NodeId leader) {
    return new SnapshotTurns(context, reports, () -> ALL, () -> Optional.of(leader));
  }

  @Test
  void theLeaderLetsTheFollowersBegin() {
    SnapshotTurns leading = ledBy(N1);

    assertThat(ledBy(N2).mayBegin(1)).isTrue();
    assertThat(leading.mayBegin(1)).isFalse();
    harness.advance(1_000);
    assertThat(leading.mayBegin(1)).isTrue();
  }

  @Test
  void aReplicaWaitsForAPeerUnlessItsOwnSnapshotIsLongOverdue() {
    SnapshotTurns turns = ledBy(N2);
    reports.onReport(N3, TAKING);

    assertThat(turns.mayBegin(1)).isFalse();
    assertThat(turns.mayBegin(2)).isTrue();
  }

  @Test
  void nobodyWaitsForAPeerThatHasFallenSilent() {
    reports.onReport(N3, TAKING);
    harness.advance(5_000);

    assertThat(ledBy(N2).mayBegin(1)).isTrue();
  }

  @Test
  void aSnapshotIsAnnouncedToThePeersThatCanReadThat() {
    ledBy(N2).takesSnapshot(true);
    harness.advance(200);

    assertThat(harness.takeSent()).containsExactly(new LayerHarness.Sent(N2, TAKING));
  }
}
