package io.synod.broadcast;

import static io.synod.broadcast.Samples.value;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.storage.SnapshotInfo;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot that n2 is copying is kept, with the log after it. */
class SnapshotCopiesTest {
  private final LayerHarness harness = new LayerHarness();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final DecidedLog log = new DecidedLog(0);
  private final SnapshotCopies copies = new SnapshotCopies(harness, snapshots, log);

  @BeforeEach
  void aNewerSnapshotIsTakenDuringTheCopy() {
    snapshotAt(2);
    copies.copies(N2, snapshots.newest().orElseThrow());
    snapshotAt(5);
  }

  /** The state has the size of ten decisions. */
  private void snapshotAt(int last) {
    while (log.decided().before(at(last))) {
      log.append(log.decided().next(), value(1));
    }
    snapshots.have(last, new byte[10 * value(1).size()]);
    copies.taken(at(last));
  }

  private void assertNothingIsKept() {
    assertThat(snapshots.kept()).isEmpty();
    assertThat(log.retained()).isEqualTo(log.decided().next());
  }

  @Test
  void onlyThatPeerIsOfferedTheOlderSnapshot() {
    assertThat(snapshots.kept()).containsExactly(at(2));
    assertThat(copies.snapshotFor(N2).map(SnapshotInfo::last)).contains(at(2));
    assertThat(copies.snapshotFor(N3).map(SnapshotInfo::last)).contains(at(5));
  }

  @Test
  void theLogIsKeptUntilThePeerHasIt() {
    copies.reached(N2, at(2));
    assertThat(snapshots.kept()).isEmpty();
    assertThat(log.retained()).isEqualTo(at(3));
    copies.reached(N2, at(5));
    assertNothingIsKept();
  }

  @Test
  void aPeerThatStopsAskingHoldsNothing() {
    harness.advance(60_001);
    copies.reached(N2, at(0));
    copies.check();
    assertNothingIsKept();
  }

  @Test
  void aLogThatIsLargerThanTheStateIsNotKept() {
    snapshotAt(12);
    assertThat(log.retained()).isEqualTo(at(3));
    snapshotAt(13);
    assertNothingIsKept();
  }

  @Test
  void theCopyGivesWayWhenTheDiskIsShort() {
    snapshots.fillDisk();
    copies.check();
    assertNothingIsKept();
  }
}
