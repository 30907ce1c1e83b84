package io.synod.serving.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.EventLog;
import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Commands are refused before the disk is full, and accepted again when it has space. */
class DiskSpaceTest {
  private static final long MB = 1 << 20;
  private static final NodeId N1 = NodeId.of("n1");

  private long now;

  private DiskSpace space(long total, long growth, LongSupplier free) {
    return new DiskSpace(
        N1, new DiskSpace.Size(total, growth, false), free, () -> now, EventLog.NONE);
  }

  @Test
  void theCommandsOfAllReplicasOfAHostCountTogether() {
    DiskSpace host = space(1000 * MB, 16 * MB, () -> 35 * MB);
    assertThat(new DiskSpace(N1, host).refusal(2 * MB, now)).isEmpty();
    assertThat(new DiskSpace(N1, host).refusal(2 * MB, now)).isPresent();
  }

  @Test
  void theLastPartOfTheDiskIsReservedForTheNode() {
    AtomicLong free = new AtomicLong(33 * MB);
    DiskSpace space = space(1000 * MB, 16 * MB, free::get);
    assertThat(space.refusal(1, now)).isEmpty();
    free.set(31 * MB);
    now += TimeUnit.SECONDS.toNanos(1);
    assertThat(space.refusal(1, now)).isPresent();
    assertThat(space.refusal(1, now).orElseThrow()).contains("disk of n1");
    free.set(40 * MB);
    now += TimeUnit.SECONDS.toNanos(1);
    assertThat(space.refusal(1, now)).isEmpty();
  }

  @Test
  void theNextJournalSegmentHasReservedSpace() {
    assertThat(space(1000 * MB, 200 * MB, () -> 210 * MB).refusal(1, now))
        .isPresent();
    assertThat(space(1000 * MB, 200 * MB, () -> 217 * MB).refusal(1, now))
        .isEmpty();
  }

  @Test
  void aSmallDiskIsNotFullFromTheStart() {
    assertThat(space(64 * MB, 4 * MB, () -> 13 * MB).refusal(1, now))
        .isEmpty();
    assertThat(space(64 * MB, 4 * MB, () -> 11 * MB).refusal(1, now))
        .isPresent();
  }

  @Test
  void commandsThatAreNotWrittenYetCount() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 50 * MB);
    assertThat(space.refusal(10 * MB, now)).isEmpty();
    assertThat(space.refusal(10 * MB, now)).isPresent();
    assertThat(space.refusal(1 * MB, now)).isEmpty();
  }

  @Test
  void aFullClusterRefusesCommands() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 50 * MB);
    space.refusedByCluster(Optional.of("the disks of n2 and n3"));
    assertThat(space.refusal(1, now)).contains("the disks of n2 and n3");
    space.refusedByCluster(Optional.empty());
    assertThat(space.refusal(1, now)).isEmpty();
  }

  @Test
  void aSnapshotLeavesRoomForTheJournal() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 50 * MB);
    assertThat(space.refusalReason(34 * MB)).isEmpty();
    assertThat(space.refusalReason(35 * MB)).isPresent();
  }

  @Test
  void aDiskThatIsNotFullTakesAtLeastOneCommand() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 32 * MB + 1);
    assertThat(space.refusal(MB, now)).isEmpty();
  }

  @Test
  void theLogLeavesRoomForTheNextSnapshot() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 92 * MB);
    assertThat(space.forLog(0)).isEqualTo(20 * MB);
    assertThat(space.forLog(30 * MB)).isEqualTo(10 * MB);
    assertThat(space.forLog(70 * MB)).isZero();
  }

  @Test
  void registersAreRewrittenWhenSpaceIsShortAndTheCopyFits() {
    DiskSpace space = space(1000 * MB, 16 * MB, () -> 92 * MB);
    assertThat(space.isShortForRewrite(9 * MB, 30 * MB)).isFalse();
    assertThat(space.isShortForRewrite(10 * MB, 30 * MB)).isTrue();
    assertThat(space.isShortForRewrite(10 * MB, 70 * MB)).isFalse();
  }
}
