package io.synod.replication.machine;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.MachineProgress;
import io.synod.api.message.ReplicationMessage.MachineReport;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.peers.fitness.MemberFacts.Machine;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What n1 concludes about n2, and about n3, which runs the previous release. */
class MachineReportsTest {
  private static final MachineReport LAGS = new MachineReport(true, false);
  private static final InstanceId DECIDED = InstanceId.of(100);

  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final MachineCalls calls = new MachineCalls(context, MachineRunner.AT_ONCE);
  private final MachineReports reports = new MachineReports(context, calls, () -> InstanceId.NONE,
      Formats.ofPeers((peer, feature) -> !peer.equals(N3) || feature != Feature.MACHINE_PROGRESS),
      () -> List.of(N1, N2, N3), () -> List.of(N1, N2));

  private static MachineProgress progress(long applied, long lagMillis) {
    return new MachineProgress(InstanceId.of(applied), Duration.ofMillis(lagMillis).toNanos());
  }

  private Machine sinceRequest(NodeId replica) {
    return reports.factSince(replica, Duration.ofMillis(100).toNanos(), ago -> DECIDED);
  }

  @Test
  void theLagOfOverloadIsNoReasonAgainstServing() {
    reports.onReport(N2, LAGS);
    reports.onProgress(N2, progress(100, 1_000));
    assertThat(List.of(reports.factOf(N2), sinceRequest(N2))).containsOnly(Machine.BUSY);

    reports.onProgress(N2, progress(100, 2_000));
    assertThat(List.of(reports.factOf(N2), sinceRequest(N2))).containsOnly(Machine.BEHIND);
  }

  @Test
  void aReplicaIsBehindOnlyIfAnotherOneDoesMuchBetter() {
    calls.decided(DECIDED);
    harness.advance(3_000);
    reports.onReport(N2, LAGS);
    reports.onProgress(N2, progress(0, 5_000));
    assertThat(List.of(reports.factOf(N1), sinceRequest(N1), reports.factOf(N2), sinceRequest(N2)))
        .containsOnly(Machine.BUSY);

    reports.onProgress(N2, progress(0, 6_000));
    assertThat(List.of(reports.factOf(N2), sinceRequest(N2))).containsOnly(Machine.BEHIND);

    reports.onProgress(N2, progress(1, 2_500));
    assertThat(sinceRequest(N1)).isEqualTo(Machine.BEHIND);
  }

  @Test
  void aRequestNeedsAnAnswerThatIsLaterThanItself() {
    reports.onProgress(N2, progress(100, 0));
    assertThat(sinceRequest(N2)).isEqualTo(Machine.KEEPS_UP);

    harness.advance(101);
    assertThat(sinceRequest(N2)).isEqualTo(Machine.UNKNOWN);
  }

  @Test
  void aReplicaThatHasJustGotALongLogIsBehindBeforeItLags() {
    reports.onProgress(N2, progress(99, 10));

    assertThat(sinceRequest(N2)).isEqualTo(Machine.BEHIND);
  }

  @Test
  void thePreviousReleaseIsBehindIfItLagsAndThisReplicaDoesNot() {
    assertThat(sinceRequest(N3)).isEqualTo(Machine.KEEPS_UP);
    calls.decided(DECIDED);
    reports.onReport(N3, LAGS);
    assertThat(sinceRequest(N3)).isEqualTo(Machine.BEHIND);

    harness.advance(1_000);
    assertThat(sinceRequest(N3)).isEqualTo(Machine.BUSY);
  }
}
