package io.synod.serving.space;

import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Whether a node has space for more commands, on its disk and in its heap.
 *
 * @param heapIsFull takes the present time
 */
public record Capacity(NodeId self, DiskSpace disk, LongPredicate heapIsFull, QueueSpace queues,
    LongSupplier nanos) {
  /** The reason why a command of that size is not accepted now. May be called on any thread. */
  public Optional<String> refusal(long bytes) {
    long now = nanos.getAsLong();
    if (heapIsFull.test(now)) {
      return fullHeap();
    } else if (!queues.take(bytes)) {
      return fullQueues();
    }
    Optional<String> full = disk.refusal(bytes, now);
    if (full.isPresent()) {
      queues.release(bytes);
    }
    return full;
  }

  /** The same for a query. */
  public Optional<String> refusalOfQuery(long bytes) {
    return queues.take(bytes) ? Optional.empty() : fullQueues();
  }

  private Optional<String> fullQueues() {
    return Optional.of("too many bytes of requests wait at the host of " + self
        + "; send fewer at a time, or start it with more memory (-Xmx)");
  }

  /** Why this machine has no space for any command. May be called on any thread. */
  public Optional<String> shortage() {
    return disk.shortage().or(this::fullHeap);
  }

  /** The reason why the heap has no space for any command. May be called on any thread. */
  public Optional<String> fullHeap() {
    return heapIsFull.test(nanos.getAsLong())
        ? Optional.of("the heap of " + self + " is almost full; start it with more memory (-Xmx)")
        : Optional.empty();
  }
}
