package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class WatchTest {
  private final BlockingQueue<Read> reads = new LinkedBlockingQueue<>();
  private final BlockingQueue<Long> reported = new LinkedBlockingQueue<>();
  private final List<String> warnings = new ArrayList<>();

  private record Read(ReadMode mode, InstanceId least, CompletableFuture<ReadOutcome> answer) {}

  private CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId least) {
    Read read = new Read(mode, least, new CompletableFuture<>());
    reads.add(read);
    return read.answer();
  }

  /** A node at that index answers the next read, which has that mode. */
  private void answer(ReadMode mode, int index) throws InterruptedException {
    Read read = reads.take();
    InstanceId at = InstanceId.of(index);
    assertThat(read.mode()).isEqualTo(mode);
    read.answer().complete(at.before(read.least()) ? new ReadOutcome.Unavailable("time-out")
        : new ReadOutcome.Answer(at, new byte[] {1, (byte) index}));
  }

  @Test
  void itGoesBackInTheLogOnlyWithALinearizableRead() throws InterruptedException {
    var watch = new Watch("a query",
        this::read, got -> reported.add(got.index().number()), Duration.ZERO, ClientTime.REAL);
    try (watch) {
      answer(ReadMode.STALE, 100);
      answer(ReadMode.STALE, 2);
      answer(ReadMode.LINEARIZABLE, 3);
      answer(ReadMode.STALE, 4);

      assertThat(List.of(reported.take(), reported.take(), reported.take()))
          .containsExactly(100L, 3L, 4L);
    }
  }

  @Test
  void theMarkForTheUseOfTheContextIsNoChange() throws InterruptedException {
    var watch = new Watch("a query",
        this::read, got -> reported.add(got.index().number()), Duration.ZERO, ClientTime.REAL);
    try (watch) {
      int index = 0;
      for (byte[] answer : new byte[][] {{1, 5}, {1, 5, 0}, {1, 6, 0}}) {
        reads.take().answer().complete(new ReadOutcome.Answer(InstanceId.of(++index), answer));
      }
      assertThat(List.of(reported.take(), reported.take())).containsExactly(1L, 3L);
    }
  }

  private Watch withoutWaiting(List<Long> pauses) {
    Timers atOnce = (nanos, task) -> {
      pauses.add(Duration.ofNanos(nanos).toMillis());
      task.run();
      return () -> {};
    };
    return new Watch("a query", this::read, got -> {}, Duration.ZERO,
        new ClientTime(System::nanoTime, atOnce, () -> "a client", warnings::add));
  }

  @Test
  void itEndsWithItsNode() {
    Watch watch = withoutWaiting(new ArrayList<>());
    reads.remove().answer().complete(new ReadOutcome.Unavailable("stopped", true));

    assertThat(reads).isEmpty();
    assertThat(watch.ended()).isCompletedExceptionally();
  }

  @Test
  void whileReadsFailItSaysWhyAndAsksLessOften() throws InterruptedException {
    List<Long> pauses = new ArrayList<>();
    Watch watch = withoutWaiting(pauses);
    for (int i = 0; i < 7; i++) {
      reads.remove().answer().complete(new ReadOutcome.Failed("no such group"));
    }
    assertThat(pauses).containsExactly(100L, 200L, 400L, 800L, 1600L, 2000L, 2000L);
    assertThat(watch.problem()).contains("no such group");
    assertThat(warnings).singleElement().asString().contains("no such group");

    answer(ReadMode.STALE, 1);
    answer(ReadMode.STALE, 1); // the log is idle
    assertThat(watch.problem()).isEmpty();
  }

  @Test
  void atANodeWithoutAQuorumItHasAProblemUntilOneAnswers() throws InterruptedException {
    Watch watch = withoutWaiting(new ArrayList<>());
    answer(ReadMode.STALE, 1);
    for (int i = 0; i < 4; i++) {
      if (reads.element().mode() == ReadMode.STALE) {
        answer(ReadMode.STALE, 1);
      } else {
        reads.remove().answer().complete(new ReadOutcome.Unavailable("no quorum"));
      }
      assertThat(watch.problem().isPresent()).isEqualTo(i > 0);
    }
    answer(ReadMode.LINEARIZABLE, 1);
    assertThat(watch.problem()).isEmpty();
  }
}
