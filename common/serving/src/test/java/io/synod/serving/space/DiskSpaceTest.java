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
  void theSnapshotThatFreesReplacedFilesFitsAfterACompactionAndAnAllocation() {
    for (long total : new long[] {48 * MB, 200 * MB, 100_000 * MB}) {
      long growth = Math.min(16 * MB, total / 16);
      AtomicLong free = new AtomicLong(total / 2);
      DiskSpace space = space(total, growth, free::get);
      free.addAndGet(-space.forCompaction() - growth);
      assertThat(space.refusalOfPiece(256 << 10)).isEmpty();
    }
  }

  /** Each value is in the state and in the log files, and the journal allocates at the end. */
  @Test
  void theLogLeavesAFollowerRoomForASnapshot() {
    AtomicLong free = new AtomicLong(20 * MB);
    DiskSpace space = space(48 * MB, 3 * MB, free::get);
    for (int second = 0; second < 100; second++) {
      now += TimeUnit.SECONDS.toNanos(1);
      space.isFull();
      for (int i = 0; i < 1000 && space.takeForLog(50_000, false); i++) {
        free.addAndGet(-2 * 50_000);
      }
    }
    assertThat(space.isFull()).isTrue();
    free.addAndGet(-3 * MB);
    assertThat(space.refusalReason(256 << 10)).isEmpty();
  }

  @Test
  void aFollowerWithoutRoomTakesALittleLogAndMoreWhenItHasSpace() {
    AtomicLong free = new AtomicLong();
    DiskSpace space = space(48 * MB, 3 * MB, free::get);
    for (int round = 0; round < 2; round++) {
      free.set(MB);
      now += TimeUnit.SECONDS.toNanos(1);
      space.isFull();
      assertThat(space.takeForLog(300_000, false)).isTrue();
      assertThat(space.takeForLog(300_000, false)).isFalse();
      free.set(10 * MB);
      now += TimeUnit.SECONDS.toNanos(1);
      space.isFull();
      assertThat(space.takeForLog(1, true)).as("after a gap").isFalse();
      assertThat(space.takeForLog(MB, false)).isTrue();
    }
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
