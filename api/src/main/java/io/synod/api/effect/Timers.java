package io.synod.api.effect;

/** Runs tasks later, on the loop thread, never too early. The timers are coarse. */
public interface Timers {
  /** Runs {@code task} once, about {@code delayNanos} from now. */
  Timer after(long delayNanos, Runnable task);

  /** The same for a task that nobody waits for. A host may run it up to a second later. */
  default Timer lazily(long delayNanos, Runnable task) {
    return after(delayNanos, task);
  }

  /** A pending task. */
  interface Timer {
    /** Cancels the task; no effect if it has run. */
    void cancel();
  }
}
