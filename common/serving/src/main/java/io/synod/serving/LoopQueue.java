package io.synod.serving;

/** The tasks that wait for the loop of a node. Any thread. */
public interface LoopQueue {
  /** Adds a task, whatever waits. */
  void post(LoopTask task);

  /** Adds a task if it {@link #fits}. */
  boolean offer(LoopTask task, long limitBytes);

  /**
   * A task counts for half of the limit at most: a larger one, such as a promise with many votes,
   * is taken while little else waits. Otherwise it would be refused each time it is sent again.
   */
  static boolean fits(long waiting, long bytes, long limitBytes) {
    return waiting + Math.min(bytes, limitBytes / 2) <= limitBytes;
  }
}
