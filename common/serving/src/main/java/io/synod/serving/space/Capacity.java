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
  /** A larger command may not even wait in a full heap to be asked whether it frees space. */
  private static final int MAX_DELETION_BYTES = 64 << 10;

  /** The reason why a command of that size is not accepted now. May be called on any thread. */
  public Optional<String> refusal(long bytes) {
    return refusalByMemory(bytes).or(() -> refusalBySpace(bytes, fullSpace(bytes), false));
  }

  /** The first half of that, for a thread that cannot ask the state machine. */
  public Optional<String> refusalByMemory(long bytes) {
    return fullHeap().filter(full -> bytes > MAX_DELETION_BYTES).or(() -> refusalOfQuery(bytes));
  }

  /** Why the node takes only commands that free space, if it has no room for so many bytes. */
  public Optional<String> fullSpace(long bytes) {
    return fullHeap().or(() -> disk.refusal(bytes, nanos.getAsLong()));
  }

  /** The second half, with the result of {@link #fullSpace}. */
  public Optional<String> refusalBySpace(long bytes, Optional<String> full, boolean freesSpace) {
    if (full.isEmpty() || freesSpace && disk.takeFromReserve(bytes)) {
      return Optional.empty();
    }
    queues.release(bytes);
    return full;
  }

  /** Why a query of that size is not accepted now. */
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
