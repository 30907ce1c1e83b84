package io.synod.runtime.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.storage.StorageException;
import io.synod.callbacks.CallbackExecutor;
import io.synod.runtime.node.io.TracingTransport;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.serving.LoopTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventLoopTest {
  private final LoopTimers timers = new LoopTimers(new SystemClock());
  private final EventLoop loop = new EventLoop("loop-under-test", timers, 0);
  private final List<String> trace = Collections.synchronizedList(new ArrayList<>());
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();

  @AfterEach
  void stop() {
    loop.stop();
    ended.join();
  }

  @Test
  void tasksOfOneThreadRunInOrderOnTheLoop() throws Exception {
    start(() -> {});
    CountDownLatch all = new CountDownLatch(10_000);
    List<Integer> seen = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      int number = i;
      loop.post(() -> {
        assertThat(loop.isCurrent()).isTrue();
        seen.add(number);
        all.countDown();
      });
    }
    all.await();

    assertThat(seen).isSorted().hasSize(10_000);
  }

  @Test
  void everyTurnEndsAfterItsTasks() throws Exception {
    start(() -> trace.add("end"));
    loop.post(() -> trace.add("task"));

    await().until(() -> trace.contains("task") && "end".equals(trace.get(trace.size() - 1)));
    assertThat(trace.indexOf("task")).isLessThan(trace.lastIndexOf("end"));
  }

  @Test
  void largeTasksAreSpreadOverSeveralTurns() throws Exception {
    start(() -> trace.add("end"));
    LoopTask large = new LoopTask() {
      @Override
      public void run() {
        trace.add("task");
      }

      @Override
      public int weight() {
        return 256 << 10;
      }
    };
    loop.post(() -> {
      trace.clear();
      for (int i = 0; i < 5; i++) {
        loop.offer(large, Long.MAX_VALUE);
      }
    });

    await().untilAsserted(() -> assertThat(List.copyOf(trace))
        .containsExactly("task", "task", "end", "task", "task", "end", "task", "end"));
  }

  @Test
  void aCallbackThatBlocksDoesNotHoldBackItsTasks() throws Exception {
    start(() -> {});
    try (CallbackExecutor callbacks = new CallbackExecutor("test", "test", Optional.empty())) {
      CallerFutures batch = new CallerFutures(callbacks, loop);
      CountDownLatch ran = new CountDownLatch(1);
      batch.run(() -> {
        await().until(() -> loop.thread() == null); // it sleeps
        loop.post(() -> {
          trace.add("task");
          ran.countDown();
        });
        awaitLatch(ran);
      });
      batch.run(() -> trace.add("next callback"));
      loop.post(batch::handOver);

      await().untilAsserted(() -> assertThat(trace).containsExactly("task", "next callback"));
    }
  }

  @Test
  void noTaskIsLostWhileTheLoopSleeps() throws Exception {
    start(() -> {});
    AtomicInteger ran = new AtomicInteger();
    List<Thread> producers = new ArrayList<>();
    for (int p = 0; p < 4; p++) {
      Thread producer = new Thread(() -> {
        for (int i = 0; i < 5_000; i++) {
          CountDownLatch done = new CountDownLatch(1);
          loop.post(() -> {
            ran.incrementAndGet();
            done.countDown();
          });
          awaitLatch(done);
        }
      });
      producers.add(producer);
      producer.start();
    }
    for (Thread producer : producers) {
      producer.join();
    }

    assertThat(ran).hasValue(20_000);
  }

  @Test
  void anExceptionEndsTheTurnAndTheLoop() {
    start(() -> trace.add("end"));
    await().until(() -> trace.contains("end"));
    CountDownLatch held = new CountDownLatch(1);
    loop.post(() -> awaitLatch(held));
    loop.post(() -> {
      trace.clear();
      throw new StorageException("broken");
    });
    loop.post(task("after", "abandoned"));
    held.countDown();

    assertThat(ended.join()).get().isInstanceOf(StorageException.class);
    assertThat(trace).as("no end of turn, no further task").containsExactly("abandoned");
  }

  @Test
  void anErrorEndsTheLoop() {
    start(() -> {});
    loop.post(() -> {
      throw new AssertionError("broken");
    });

    assertThat(ended.join()).get().isInstanceOf(AssertionError.class);
  }

  @Test
  void tasksAfterTheEndAreAbandoned() {
    start(() -> {});
    loop.stop();
    assertThat(ended.join()).isEmpty();

    loop.post(task("run", "abandoned"));

    assertThat(trace).containsExactly("abandoned");
  }

  @Test
  void offersAboveTheLimitAreRefused() {
    start(() -> {});
    CountDownLatch held = new CountDownLatch(1);
    loop.post(() -> awaitLatch(held));

    assertThat(loop.offer(weighing(60), 100)).isTrue();
    assertThat(loop.offer(weighing(60), 100)).isFalse();
    assertThat(loop.offer(weighing(40), 100)).isTrue();
    held.countDown();

    await().until(() -> loop.offer(weighing(100), 100));
  }

  /** Otherwise a new leader could never receive the promise of an acceptor with many votes. */
  @Test
  void oneLargeTaskIsAcceptedWhileFewWait() {
    start(() -> {});
    CountDownLatch held = new CountDownLatch(1);
    loop.post(() -> awaitLatch(held));

    assertThat(loop.offer(weighing(30), 100)).isTrue();
    assertThat(loop.offer(weighing(500), 100)).isTrue();
    assertThat(loop.offer(weighing(1), 100)).isFalse();
    held.countDown();
  }

  @Test
  void aTimerRunsOnAnIdleLoop() {
    CompletableFuture<Boolean> onLoop = new CompletableFuture<>();
    start(() -> {});
    loop.post(() -> timers.after(2_000_000, () -> onLoop.complete(loop.isCurrent())));

    assertThat(onLoop.join()).isTrue();
  }

  @Test
  void anotherThreadAnswersForASleepingLoopWhichThenEndsTheTurn() {
    start(() -> trace.add("end"));
    await().until(() -> trace.contains("end"));

    await().until(() -> loop.tryToAnswer(() -> true, () -> trace.add("task")));

    await().untilAsserted(
        () -> assertThat(trace).endsWith("task", "answer", "callers woken", "end"));
  }

  @Test
  void noOtherThreadAnswersDuringATurn() {
    CompletableFuture<Void> inTurn = new CompletableFuture<>();
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    start(() -> {
      inTurn.complete(null);
      mayEnd.join();
    });
    inTurn.join();
    final boolean duringTurn = loop.tryToAnswer(() -> true, () -> {});
    mayEnd.complete(null);

    assertThat(duringTurn).isFalse();
  }

  @Test
  void anExceptionOnThatThreadEndsTheLoopAndAnswersNobody() {
    RuntimeException failure = new IllegalStateException("broken");
    start(() -> trace.add("end"));
    await().until(() -> trace.contains("end"));

    await().until(() -> loop.tryToAnswer(() -> true, () -> {
      trace.add("task");
      throw failure;
    }));

    assertThat(ended.join()).containsSame(failure);
    assertThat(trace).endsWith("task");
  }

  private void start(EventLoopTurnEnd end) {
    loop.start(
        new EventLoop.Turn() {
          @Override
          public boolean pending() {
            return false;
          }

          @Override
          public boolean answersAnywhere() {
            return true;
          }

          @Override
          public Runnable answer() {
            trace.add("answer");
            return () -> trace.add("callers woken");
          }

          @Override
          public void end() throws StorageException {
            end.run();
          }
        },
        new TracingTransport(trace), () -> {}, ended::complete);
  }

  private interface EventLoopTurnEnd {
    void run() throws StorageException;
  }

  private LoopTask task(String run, String abandoned) {
    return new LoopTask() {
      @Override
      public void run() {
        trace.add(run);
      }

      @Override
      public void abandoned() {
        trace.add(abandoned);
      }
    };
  }

  private static LoopTask weighing(int bytes) {
    return new LoopTask() {
      @Override
      public void run() {}

      @Override
      public int weight() {
        return bytes;
      }
    };
  }

  private static void awaitLatch(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
