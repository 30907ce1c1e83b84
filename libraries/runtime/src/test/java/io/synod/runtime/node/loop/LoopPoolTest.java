package io.synod.runtime.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.synod.api.effect.Timers;
import io.synod.api.transport.Transport;
import io.synod.serving.LoopTask;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LoopPoolTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final LoopPool pool =
      new LoopPool("test", new EventLoop("host", new LoopTimers(new SystemClock()), 0));
  private final LoopTimers timers = new LoopTimers(new SystemClock());

  @AfterEach
  void close() {
    pool.close();
  }

  private record Nothing() implements EventLoop.Turn {
    @Override
    public boolean pending() {
      return false;
    }

    @Override
    public void end() {}
  }

  private EventLoop start(LoopTimers its, LoopTask boot) {
    EventLoop loop = new EventLoop("loop", its, pool);
    loop.start(new Nothing(), mock(Transport.class), boot, failure -> {});
    return loop;
  }

  @Test
  void loopsThatAreStuckTakeNoThreadFromAnother() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    for (int i = 0; i < Runtime.getRuntime().availableProcessors() + 2; i++) {
      start(new LoopTimers(new SystemClock()), released::join);
    }
    start(timers, () -> released.complete(null));
    assertThat(released).succeedsWithin(PATIENCE);
  }

  @Test
  void addedThreadsEndAlsoWhileThereIsWorkForThem() {
    int usual = Math.max(2, Runtime.getRuntime().availableProcessors());
    Set<Thread> used = ConcurrentHashMap.newKeySet();
    CompletableFuture<Void> released = new CompletableFuture<>();
    for (int i = 0; i < 3 * usual; i++) {
      workForEver(start(new LoopTimers(new SystemClock()), () -> {
        used.add(Thread.currentThread());
        released.join();
      }));
    }
    await().atMost(PATIENCE).until(() -> used.size() == 3 * usual);

    released.complete(null);

    await().atMost(PATIENCE).until(() -> used.stream().filter(Thread::isAlive).count() <= usual);
  }

  @Test
  void aLoopThatHasComputedForLongLatelyGetsItsSpareThreadSooner() {
    AtomicLong now = new AtomicLong();
    try (LoopPool manual = new LoopPool("manual", new EventLoop("host", timers, 0), now::get)) {
      EventLoop loop = new EventLoop("loop", timers, manual);
      loop.start(new Nothing(), mock(Transport.class), () -> {}, failure -> {});
      IntUnaryOperator sparesInTurnOf = millis -> {
        CompletableFuture<Integer> spares = new CompletableFuture<>();
        loop.post(() -> {
          now.addAndGet(Duration.ofMillis(millis).toNanos());
          manual.resize();
          spares.complete(manual.spareThreads());
        });
        await().pollInterval(Duration.ofMillis(1)).atMost(PATIENCE)
            .until(() -> spares.isDone() && loop.thread() == null);
        return spares.join();
      };

      assertThat(IntStream.of(50, 600, 50, 1).map(sparesInTurnOf)).containsExactly(0, 1, 1, 0);
      now.addAndGet(Duration.ofMinutes(1).toNanos());
      assertThat(sparesInTurnOf.applyAsInt(50)).isZero();
    }
  }

  private static void workForEver(EventLoop loop) {
    loop.post(() -> workForEver(loop));
  }

  @Test
  void tasksOfManyThreadsAllRunAndNeverOverlap() {
    EventLoop loop = start(timers, () -> {});
    int[] count = new int[1];
    CompletableFuture<Integer> counted = new CompletableFuture<>();
    IntStream.range(0, 20_000).parallel().forEach(i -> loop.post(() -> count[0]++));
    loop.post(() -> counted.complete(count[0]));
    assertThat(counted).succeedsWithin(PATIENCE).isEqualTo(20_000);
  }

  @Test
  void theAlarmOfACancelledTimerCostsNoTurn() {
    CompletableFuture<Timers.Timer> early = new CompletableFuture<>();
    CompletableFuture<Long> turns = new CompletableFuture<>();
    EventLoop loop = start(timers, () -> early.complete(timers.after(200_000_000, () -> {})));
    await().until(() -> early.isDone() && loop.thread() == null);
    loop.post(() -> {
      long before = loop.step();
      early.join().cancel();
      timers.after(300_000_000, () -> turns.complete(loop.step() - before));
    });
    assertThat(turns).succeedsWithin(PATIENCE).isEqualTo(1L);
  }

  @Test
  void anEarlierTimerReplacesTheAlarmOfALaterOne() {
    CompletableFuture<Void> fired = new CompletableFuture<>();
    CompletableFuture<Void> set = new CompletableFuture<>();
    EventLoop loop = start(timers, () -> {
      timers.after(Duration.ofHours(1).toNanos(), () -> {});
      timers.after(1_000_000, () -> set.complete(null));
    });
    set.join();
    loop.post(() -> timers.after(50_000_000, () -> fired.complete(null)));
    assertThat(fired).succeedsWithin(PATIENCE);
  }
}
