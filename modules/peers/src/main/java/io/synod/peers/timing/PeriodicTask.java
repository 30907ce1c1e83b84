package io.synod.peers.timing;

import io.synod.api.effect.Timers;
import java.util.function.BooleanSupplier;

/** A task of the {@link Schedule} that has a timer only while it is needed. Loop thread only. */
public final class PeriodicTask {
  private final Schedule entry;
  private final Timers timers;
  private final BooleanSupplier needed;
  private final Runnable task;
  private boolean pending;

  PeriodicTask(Schedule entry, Timers timers, BooleanSupplier needed, Runnable task) {
    this.entry = entry;
    this.timers = timers;
    this.needed = needed;
    this.task = task;
  }

  /** If the task is needed, it runs after each period, until a run leaves it needless. */
  public void start() {
    if (!pending && needed.getAsBoolean()) {
      pending = true;
      entry.next(timers, this::run);
    }
  }

  private void run() {
    pending = false;
    task.run();
    start();
  }
}
