package io.synod.serving.snapshot;

import io.synod.api.effect.Snapshots;
import io.synod.api.storage.ContentHash;
import io.synod.api.storage.SnapshotContent;
import io.synod.serving.LoopTask;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Runs the work on snapshots away from the loop: on threads, or as events of a simulation. */
public interface SnapshotWorkers {
  /** Runs a task on the store's thread, in the order of the calls. */
  void atStore(Runnable task);

  /** The same, and waits for the result. */
  <T> T awaitStore(Callable<T> task) throws ExecutionException, InterruptedException;

  /** Takes all steps of that snapshot. They run code of the user, so the store must not wait. */
  void write(NewSnapshot snapshot);

  /** As {@link Snapshots#hash}. */
  void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed);

  /** Hands a result to the loop. Any thread. */
  void post(LoopTask result);

  /** Computes the hash on this thread. The result tells it on the loop. */
  static LoopTask hashed(
      SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    try {
      String hash = ContentHash.of(content);
      return () -> then.accept(hash);
    } catch (Throwable e) { // the user's code may throw anything
      return () -> failed.accept(e);
    }
  }
}
