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
public record Capacity(NodeId self, DiskSpace disk, LongPredicate heapIsFull, LongSupplier nanos) {
  /** The reason why a command of that size is not accepted now. May be called on any thread. */
  public Optional<String> refusal(long bytes) {
    long now = nanos.getAsLong();
    return heapIsFull.test(now) ? fullHeap() : disk.refusal(bytes, now);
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
