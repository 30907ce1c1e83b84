package io.synod.runtime.node.monitor;

import static java.lang.System.nanoTime;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands are refused before the disk is full, and accepted again when it has space. */
@Tag("realtime")
class DiskSpaceTest {
  private static final long MB = 1 << 20;
  private static final NodeId N1 = NodeId.of("n1");

  @Test
  void theLastPartOfTheDiskIsReservedForTheNode() {
    AtomicLong free = new AtomicLong(33 * MB);
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, free::get);
    assertThat(space.refusal(1, nanoTime())).isEmpty();
    free.set(31 * MB);
    await().until(() -> space.refusal(1, nanoTime()).isPresent());
    assertThat(space.refusal(1, nanoTime()).orElseThrow()).contains("disk of n1");
    free.set(40 * MB);
    await().until(() -> space.refusal(1, nanoTime()).isEmpty());
  }

  @Test
  void theNextJournalSegmentHasReservedSpace() {
    assertThat(new DiskSpace(N1, 1000 * MB, 200 * MB, () -> 210 * MB).refusal(1, nanoTime()))
        .isPresent();
    assertThat(new DiskSpace(N1, 1000 * MB, 200 * MB, () -> 217 * MB).refusal(1, nanoTime()))
        .isEmpty();
  }

  @Test
  void aSmallDiskIsNotFullFromTheStart() {
    assertThat(new DiskSpace(N1, 64 * MB, 4 * MB, () -> 13 * MB).refusal(1, nanoTime()))
        .isEmpty();
    assertThat(new DiskSpace(N1, 64 * MB, 4 * MB, () -> 11 * MB).refusal(1, nanoTime()))
        .isPresent();
  }

  @Test
  void commandsThatAreNotWrittenYetCount() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 50 * MB);
    assertThat(space.refusal(10 * MB, nanoTime())).isEmpty();
    assertThat(space.refusal(10 * MB, nanoTime())).isPresent();
    assertThat(space.refusal(1 * MB, nanoTime())).isEmpty();
  }

  @Test
  void aFullClusterRefusesCommands() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 50 * MB);
    space.refusedByCluster(Optional.of("the disks of n2 and n3"));
    assertThat(space.refusal(1, nanoTime())).contains("the disks of n2 and n3");
    space.refusedByCluster(Optional.empty());
    assertThat(space.refusal(1, nanoTime())).isEmpty();
  }

  @Test
  void aSnapshotLeavesRoomForTheJournal() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 50 * MB);
    assertThat(space.refusalReason(34 * MB)).isEmpty();
    assertThat(space.refusalReason(35 * MB)).isPresent();
  }

  @Test
  void aDiskThatIsNotFullTakesAtLeastOneCommand() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 32 * MB + 1);
    assertThat(space.refusal(MB, nanoTime())).isEmpty();
  }

  @Test
  void theLogLeavesRoomForTheNextSnapshot() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 92 * MB);
    assertThat(space.forLog(0)).isEqualTo(20 * MB);
    assertThat(space.forLog(30 * MB)).isEqualTo(10 * MB);
    assertThat(space.forLog(70 * MB)).isZero();
  }

  @Test
  void registersAreRewrittenWhenSpaceIsShortAndTheCopyFits() {
    DiskSpace space = new DiskSpace(N1, 1000 * MB, 16 * MB, () -> 92 * MB);
    assertThat(space.isShortForRewrite(9 * MB, 30 * MB)).isFalse();
    assertThat(space.isShortForRewrite(10 * MB, 30 * MB)).isTrue();
    assertThat(space.isShortForRewrite(10 * MB, 70 * MB)).isFalse();
  }
}
