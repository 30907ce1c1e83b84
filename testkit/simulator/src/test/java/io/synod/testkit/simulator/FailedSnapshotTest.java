package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.mutation.Mutants;
import io.synod.testkit.oracle.Violation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that restart after their snapshots have failed. */
@Tag("simulation")
class FailedSnapshotTest {
  private static final long SEED = 5;

  private static List<Violation> restart(Alteration alteration) {
    Variant variant = new Variants().multiPaxos()
        .with(ReplicationSettings.SNAPSHOT_EVERY_BYTES, 4096L);
    CutOffLeader run = new CutOffLeader(variant, alteration, SEED);
    run.failSnapshots();
    run.lead();
    run.cutOff();
    run.restartOthers();
    run.goOn(Duration.ofSeconds(2));
    return run.violations();
  }

  @Test
  void afterFailedSnapshotsTheLogIsKept() {
    assertThat(restart(Alteration.NONE)).isEmpty();
  }

  @Test
  void aLogThatIsDeletedNeverthelessIsFound() {
    assertThat(restart(Mutants.named("snapshot-failure-ignored"))).isNotEmpty()
        .allSatisfy(violation -> assertThat(violation.property()).isEqualTo("Invariant"));
  }
}
