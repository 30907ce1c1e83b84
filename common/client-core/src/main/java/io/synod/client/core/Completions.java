package io.synod.client.core;

import io.synod.callbacks.CallbackExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Completes the stages of callers on their executor, with one task per turn of the client's thread,
 * so that not every command costs a task.
 */
final class Completions {
  private final Consumer<CallbackExecutor.Batch> callbacks;
  private final InFlightLimit limit;
  private List<Pending<?>> settled = new ArrayList<>();
  private int freedCount;
  private long freedBytes;

  Completions(Consumer<CallbackExecutor.Batch> callbacks, InFlightLimit limit) {
    this.callbacks = callbacks;
    this.limit = limit;
  }

  void add(Pending<?> pending) {
    settled.add(pending);
  }

  /** The item is no longer outstanding. */
  void free(int bytes) {
    freedCount++;
    freedBytes += bytes;
  }

  /** Ends a turn. Releases the space first, so that callers can submit again at once. */
  void flush() {
    if (freedCount > 0) {
      limit.release(freedCount, freedBytes);
      freedCount = 0;
      freedBytes = 0;
    }
    if (!settled.isEmpty()) {
      List<Pending<?>> batch = settled;
      settled = new ArrayList<>(batch.size());
      callbacks.accept(new Settled(batch));
    }
  }

  private record Settled(List<Pending<?>> all) implements CallbackExecutor.Batch {
    @Override
    public int size() {
      return all.size();
    }

    @Override
    public void run(int index) {
      all.get(index).tell();
    }
  }
}
