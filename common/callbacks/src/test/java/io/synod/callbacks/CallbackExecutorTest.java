package io.synod.callbacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A callback that fails or blocks does not affect others. */
class CallbackExecutorTest {
  private final Watchdog watchdog = new Watchdog("test-watch", Duration.ofMillis(10));
  private final List<String> done = new CopyOnWriteArrayList<>();
  private CallbackExecutor callbacks = on(Optional.empty());

  private CallbackExecutor on(Optional<Executor> users) {
    return new CallbackExecutor("a test", "test", users, watchdog);
  }

  @AfterEach
  void close() {
    callbacks.close();
  }

  private void batch(Runnable... all) {
    callbacks.run(new CallbackExecutor.Batch() {
      @Override
      public int size() {
        return all.length;
      }

      @Override
      public void run(int index) {
        all[index].run();
      }
    });
  }

  private void awaitDone(String... expected) {
    await().atMost(Duration.ofSeconds(20)).untilAsserted(
        () -> assertThat(done).containsExactly(expected));
  }

  @Test
  void anExceptionOrErrorEndsOneCallbackOnly() {
    batch(() -> {
      throw new IllegalStateException("the window is closed");
    }, () -> done.add("a"), () -> {
      throw new StackOverflowError();
    }, () -> done.add("b"));
    batch(() -> done.add("c"));
    awaitDone("a", "b", "c");
  }

  @Test
  void aCallbackThatInterruptsItsThreadInterruptsNoOtherOne() {
    batch(() -> Thread.currentThread().interrupt(),
        () -> done.add(Thread.currentThread().isInterrupted() ? "interrupted" : "not"));
    awaitDone("not");
  }

  @Test
  void aCallbackMayWaitForALaterOne() {
    CompletableFuture<String> later = new CompletableFuture<>();
    CompletableFuture<String> muchLater = new CompletableFuture<>();
    batch(() -> done.add(later.join() + muchLater.join()), () -> later.complete("x"));
    batch(() -> muchLater.complete("y"));
    awaitDone("xy");
  }

  @Test
  void eachCallbackRunsOnceAndInOrderAlthoughOneBlocks() {
    CountDownLatch held = new CountDownLatch(1);
    batch(() -> done.add("1"), () -> {
      awaitQuietly(held);
      done.add("late");
    }, () -> done.add("2"), () -> done.add("3"));
    batch(() -> done.add("4"));
    awaitDone("1", "2", "3", "4");
    held.countDown();
    awaitDone("1", "2", "3", "4", "late");
    batch(() -> done.add("5"));
    awaitDone("1", "2", "3", "4", "late", "5");
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void anExecutorThatThrowsLosesNoCallback() {
    callbacks = on(Optional.of(task -> {
      throw new RejectedExecutionException("shut down");
    }));
    batch(() -> done.add("a"));
    callbacks.close();
    callbacks = on(Optional.of(task -> {
      throw new NoClassDefFoundError("com/example/Pool");
    }));
    awaitDone("a");
    batch(() -> done.add("b"));
    awaitDone("a", "b");
  }

  @Test
  void anExecutorThatRunsATaskAndThrowsRunsItOnce() {
    callbacks = on(Optional.of(task -> {
      task.run();
      throw new IllegalStateException("after the task");
    }));
    batch(() -> done.add("a"));
    assertThat(done).containsExactly("a");
    callbacks.run(() -> done.add("b"));
    assertThat(done).containsExactly("a", "b");
  }

  @Test
  void aBlockedCallbackDoesNotBlockTheRestOfItsBatch() {
    ExecutorService pool = Executors.newFixedThreadPool(2);
    callbacks = on(Optional.of(pool));
    CompletableFuture<String> later = new CompletableFuture<>();
    batch(() -> done.add(later.join()), () -> later.complete("x"));
    awaitDone("x");
    pool.shutdown();
  }

  @Test
  void isIdleAgainWhenABlockedLastCallbackWasPassedBy() {
    callbacks = on(Optional.of(task -> new Thread(task).start()));
    CountDownLatch held = new CountDownLatch(1);
    batch(() -> awaitQuietly(held));

    await().until(callbacks::isIdle);
    held.countDown();
    batch(() -> done.add("idle while it runs: " + callbacks.isIdle()));

    awaitDone("idle while it runs: false");
    await().until(callbacks::isIdle);
  }

  @Test
  void aCallbackThatBlocksAfterCloseLosesNoLaterOne() {
    CountDownLatch held = new CountDownLatch(1);
    CompletableFuture<Void> started = new CompletableFuture<>();
    Object monitor = callbacks;
    synchronized (monitor) { // the watchdog must find the executor closed
      batch(() -> {
        started.complete(null);
        awaitQuietly(held);
      }, () -> done.add("a"));
      started.join();
      callbacks.close();
      batch(() -> done.add("b"));
    }
    await().untilAsserted(() -> assertThat(done).containsExactlyInAnyOrder("a", "b"));
    held.countDown();
  }

  @Test
  void droppedCallbacksRunOnTheExecutorWhenItWorksAgain() {
    ExecutorService pool = Executors.newSingleThreadExecutor(task -> new Thread(task, "user"));
    List<Runnable> dropped = new CopyOnWriteArrayList<>(); // hides them from the garbage collector
    callbacks = on(Optional.of(task -> {
      if (dropped.size() < 4) {
        dropped.add(task);
      } else {
        pool.execute(task);
      }
    }));
    batch(() -> done.add("a on " + Thread.currentThread().getName()));
    batch(() -> done.add("b on " + Thread.currentThread().getName()));
    awaitDone("a on user", "b on user");
    dropped.forEach(Runnable::run);
    assertThat(done).hasSize(2);
    pool.shutdown();
  }

  @Test
  void callbacksThatShutdownNowRemovesStillRun() {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    callbacks = on(Optional.of(pool));
    pool.execute(() -> awaitQuietly(new CountDownLatch(1)));
    batch(() -> done.add("a"));
    List<Runnable> removed = pool.shutdownNow();
    awaitDone("a");
    assertThat(removed).isNotEmpty();
  }

  @Test
  void callbacksRunIfTheExecutorForgetsAllTasks() {
    callbacks = on(Optional.of(task -> {}));
    batch(() -> done.add("a"));
    System.gc();
    awaitDone("a");
  }

  @Test
  void anExecutorNeedNotTellWhetherItIsShutDown() {
    callbacks = on(Optional.of(new ForkJoinPool(1) {
      @Override
      public boolean isShutdown() {
        throw new IllegalStateException("the container manages this executor");
      }

      @Override
      public void execute(Runnable task) {
        task.run();
      }
    }));
    batch(() -> done.add("a"));
    assertThat(done).containsExactly("a");
  }

  @Test
  void aSlowExecutorKeepsItsCallbacks() {
    List<Runnable> queue = new CopyOnWriteArrayList<>();
    callbacks = on(Optional.of(queue::add));
    batch(() -> done.add("a"));
    await().until(() -> queue.size() > 4);
    assertThat(done).isEmpty();
    queue.forEach(Runnable::run);
    assertThat(done).containsExactly("a");
  }

  @Test
  void callbacksAfterCloseAreStillRun() {
    batch(() -> done.add("a"));
    callbacks.close();
    batch(() -> done.add("b"));
    await().untilAsserted(() -> assertThat(done).containsExactlyInAnyOrder("a", "b"));
  }
}
