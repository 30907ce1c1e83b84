package io.synod.host.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Health;
import io.synod.host.directory.Wire;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A report has one text on the wire, and still tells a problem from a warning. */
class ReplicaReportTest {
  @Test
  void aReplicaOfAnEarlierReleaseIsNotReadyWithoutALeader() {
    byte[] starting = Wire.encode(
        new ReplicaReport(ReplicaReport.State.LEADERLESS, false, Health.GOOD),
        ReplicaReport::writeTo);

    assertThat(Wire.decode(starting, ReplicaReport::readFrom).health().isReady()).isFalse();
  }

  @Test
  void anUncheckedReplicaIsWaitingForEarlierReleases() {
    ReplicaReport report =
        new ReplicaReport(ReplicaReport.State.LEADING, true, Health.GOOD).asUnchecked();
    byte[] bytes = Wire.encode(report, ReplicaReport::writeTo);

    assertThat(Wire.decode(bytes, ReplicaReport::readFrom)).isEqualTo(report);
    List<Object> fields =
        Wire.decode(bytes, in -> List.of(in.readUTF(), in.readBoolean(), in.readUTF()));
    assertThat(fields).startsWith("WAITING");
  }

  @Test
  void theHealthOfAnAwakeReplicaReachesOtherHosts() {
    Health warned = new Health(Optional.empty(), Optional.of("the change waits"));
    for (Health health : List.of(Health.GOOD, Health.failing("no leader"), warned)) {
      ReplicaReport report = new ReplicaReport(ReplicaReport.State.FOLLOWING, false, health);
      assertThat(Wire.decode(Wire.encode(report, ReplicaReport::writeTo), ReplicaReport::readFrom))
          .isEqualTo(report);
    }
  }
}
