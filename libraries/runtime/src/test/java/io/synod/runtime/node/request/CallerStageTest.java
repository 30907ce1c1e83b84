package io.synod.runtime.node.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.callbacks.CallbackExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallerStageTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final CallerStage<String> stage = new CallerStage<>();

  /** Returns when a new thread blocks in that code. */
  private static FutureTask<String> blockIn(Callable<String> code) {
    FutureTask<String> task = new FutureTask<>(code);
    Thread thread = new Thread(task);
    thread.start();
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING);
    return task;
  }

  @Test
  void aBlockedThreadTakesTheAnswerAndCompletesTheStage() {
    FutureTask<String> caller = blockIn(stage::get);
    assertThat(stage.isOnlyAwaited()).isTrue();

    stage.publish("yes");
    assertThat(stage.wake(() -> {})).isTrue();

    assertThat(stage.getNow("not yet")).isEqualTo("yes");
    assertThat(caller).succeedsWithin(PATIENCE).isEqualTo("yes");
  }

  @Test
  void aPublishedAnswerIsSeenBeforeItsThreadIsAwake() {
    blockIn(stage::get);

    stage.publish("yes");

    assertThat(stage.isDone()).isTrue();
  }

  @Test
  void allOfManyThreadsAreWokenAlthoughTheFirstOnesHaveGone() {
    List<CallerStage<String>> stages = Stream.generate(CallerStage<String>::new).limit(40).toList();
    List<FutureTask<String>> callers = stages.stream().map(one -> blockIn(one::get)).toList();
    callers.get(0).cancel(true);
    await().atMost(PATIENCE).until(() -> !stages.get(0).isOnlyAwaited());
    CompletableFuture<String> chained = stages.get(0).thenApply(answer -> answer);
    CompletableFuture<Boolean> allAwake = new CompletableFuture<>();
    stages.forEach(one -> one.publish("yes"));

    try (CallbackExecutor callbacks = new CallbackExecutor("a test", "test", Optional.empty())) {
      new BlockedCallers(List.copyOf(stages), callbacks, () -> allAwake.complete(true)).wake();

      assertThat(allAwake).succeedsWithin(PATIENCE);
      assertThat(chained).succeedsWithin(PATIENCE).isEqualTo("yes");
      callers.subList(1, 40).forEach(one -> assertThat(one).succeedsWithin(PATIENCE));
    }
  }

  @Test
  void anyOtherDependentIsNoticed() {
    FutureTask<String> caller = blockIn(stage::join);
    CompletableFuture<Void> all = CompletableFuture.allOf(stage);

    assertThat(stage.isOnlyAwaited()).isFalse();
    stage.complete("yes");
    assertThat(all).succeedsWithin(PATIENCE);
    assertThat(caller).succeedsWithin(PATIENCE).isEqualTo("yes");
  }

  @Test
  void aFunctionThatIsChainedInTheLastMomentDoesNotRunOnTheThreadThatWakes() throws Exception {
    blockIn(stage::join);
    CompletableFuture<Thread> ranOn = stage.thenApply(any -> Thread.currentThread());

    stage.publish("yes");
    stage.wake(() -> {});

    await().atMost(PATIENCE).until(ranOn::isDone);
    assertThat(ranOn.get()).isNotSameAs(Thread.currentThread());
  }

  @Test
  void aThreadThatHasGivenUpTakesNoAnswer() {
    assertThatThrownBy(() -> stage.get(1, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    assertThat(stage.wake(() -> {})).isFalse();

    Thread.currentThread().interrupt();
    assertThatThrownBy(stage::get).isInstanceOf(InterruptedException.class);
    assertThat(stage.wake(() -> {})).isFalse();
    assertThat(stage).isNotDone();
  }

  @Test
  void threadsThatPollLeaveNothingBehind() {
    for (int i = 0; i < 100; i++) {
      assertThatThrownBy(() -> stage.get(1, TimeUnit.NANOSECONDS))
          .isInstanceOf(TimeoutException.class);
    }
    assertThat(stage.getNumberOfDependents()).isLessThan(3);
  }

  @Test
  void cancellingEndsTheWaitOfAllThreads() {
    FutureTask<String> first = blockIn(stage::join);
    FutureTask<String> second = blockIn(stage::get);

    stage.cancel(false);

    assertThat(first).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(CancellationException.class);
    assertThat(second).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(CancellationException.class);
  }
}
