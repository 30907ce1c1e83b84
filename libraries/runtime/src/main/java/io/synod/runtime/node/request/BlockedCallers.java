package io.synod.runtime.node.request;

import io.synod.callbacks.CallbackExecutor;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Wakes the threads that block for the answers of one turn. Each of them first wakes a few others,
 * because one thread that woke all would lose its processor to each in turn.
 */
final class BlockedCallers {
  private static final int FAN_OUT = 16;

  private final List<CallerStage<?>> stages;
  private final CallbackExecutor callbacks;
  private final Runnable allAwake;
  private final AtomicInteger asleep;

  /** The answers of these stages are published. {@code allAwake} runs on any thread. */
  BlockedCallers(List<CallerStage<?>> stages, CallbackExecutor callbacks, Runnable allAwake) {
    this.stages = stages;
    this.callbacks = callbacks;
    this.allAwake = allAwake;
    this.asleep = new AtomicInteger(stages.size());
  }

  /** Any thread. */
  void wake() {
    wakeFrom(0);
  }

  private void wakeFrom(int first) {
    for (int i = first; i < Math.min(first + FAN_OUT, stages.size()); i++) {
      CallerStage<?> stage = stages.get(i);
      int next = (i + 1) * FAN_OUT;
      if (!stage.wake(() -> awake(next))) {
        awake(next);
        callbacks.run(stage::settle);
      }
    }
  }

  private void awake(int next) {
    wakeFrom(next);
    if (asleep.decrementAndGet() == 0) {
      allAwake.run();
    }
  }
}
