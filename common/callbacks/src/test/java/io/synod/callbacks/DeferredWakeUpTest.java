package io.synod.callbacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DeferredWakeUpTest {
  private static final long HOUR = Duration.ofHours(1).toNanos();

  private final List<String> events = new ArrayList<>();
  private final DeferredWakeUp wakeUp = new DeferredWakeUp(() -> events.add("woken"));

  private CallbackExecutor.Batch batch(Runnable... callbacks) {
    return wakeUp.after(new CallbackExecutor.Batch() {
      @Override
      public int size() {
        return callbacks.length;
      }

      @Override
      public void run(int index) {
        callbacks[index].run();
      }
    });
  }

  private void request() {
    events.add(wakeUp.isDeferred() ? "deferred" : "at once");
  }

  @Test
  void onlyTheThreadOfTheBatchDefersItsRequests() {
    CallbackExecutor.Batch batch = batch(this::request,
        () -> CompletableFuture.runAsync(this::request, task -> new Thread(task).start()).join());
    batch.run(0);
    batch.run(1);
    request();
    assertThat(events).containsExactly("deferred", "at once", "woken", "at once");
  }

  @Test
  void everyThreadSeesThatItAnswersUntilTheLoopIsWoken() {
    CallbackExecutor.Batch batch = batch(() -> {}, () -> {});
    batch.run(0);
    assertThat(CompletableFuture.supplyAsync(wakeUp::isAnswering).join()).isTrue();
    batch.run(1);
    assertThat(wakeUp.isAnswering()).isFalse();
    assertThat(events).containsExactly("woken");
  }

  @Test
  void theLoopSleepsBrieflyUntilTheLastCallbackHasEndedInAnyWay() {
    CallbackExecutor.Batch batch = batch(this::request, () -> {
      throw new IllegalStateException("of the user");
    });
    batch.run(0);
    assertThat(wakeUp.limit(HOUR)).isLessThanOrEqualTo(1_000_000);
    assertThatThrownBy(() -> batch.run(1)).hasMessage("of the user");
    assertThat(wakeUp.limit(HOUR)).isEqualTo(HOUR);
    assertThat(events).endsWith("woken");
  }
}
