package io.synod.serving;

import io.synod.api.storage.StorageException;

/** A task in the loop's queue. */
public interface LoopTask {
  /** The weight of a task without content. */
  int BASE_WEIGHT = 64;

  /** Runs the task on the loop. Any exception stops the node. */
  void run() throws StorageException;

  /** Called instead of {@link #run} if the loop has ended. On any thread. */
  default void abandoned() {}

  /** Whether a sleeping loop must wake for it. Asked once it is posted, on the same thread. */
  default boolean isUrgent() {
    return true;
  }

  /** The bytes that count for the limit of the queue; the same at every call. */
  default int weight() {
    return 0;
  }
}
