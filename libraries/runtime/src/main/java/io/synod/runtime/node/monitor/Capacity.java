package io.synod.runtime.node.monitor;

import io.synod.api.model.NodeId;
import java.util.Optional;

/** Whether a node has space for more commands, on its disk and in its heap. */
public record Capacity(NodeId self, DiskSpace disk, HeapWatch heap) {
  /** Leaves memory for snapshots and for commands that are on their way. */
  private static final double HEAP_PART = 0.9;

  /** One for all nodes of a host, because it may request a collection. */
  public static HeapWatch heapWatch() {
    return new HeapWatch(HEAP_PART);
  }

  /** The reason why a command of that size is not accepted now. May be called on any thread. */
  public Optional<String> refusal(long bytes) {
    long now = System.nanoTime();
    return heap.isFull(now) ? fullHeap() : disk.refusal(bytes, now);
  }

  /** The reason why the heap has no space for any command. May be called on any thread. */
  public Optional<String> fullHeap() {
    return heap.isFull() ? Optional.of("the heap of " + self + " is almost full; start it with more"
        + " memory (-Xmx)") : Optional.empty();
  }
}
