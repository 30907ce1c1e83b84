package io.synod.api.heap;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The heap that one piece of work is about to fill. All open claims of the process together get at
 * most half of what is spare. The other half is for snapshots, and for objects that are too young
 * to be counted. For one thread.
 */
public final class HeapClaim implements AutoCloseable {
  /** Static, because all nodes of a process have one heap. */
  private static final AtomicLong OF_PROCESS = new AtomicLong();
  /** Less is not worth a look at the heap. */
  private static final long STEP = 256 << 10;
  /** A node refuses commands when only this part is free. */
  private static final int RESERVE = 10;

  private final Supplier<HeapUse> heap;
  private long needed;
  private long claimed;
  private long spare;

  public HeapClaim(Supplier<HeapUse> heap) {
    this.heap = heap;
  }

  /**
   * Call it before so many bytes are allocated.
   *
   * @throws HeapShortException if they must not be
   */
  public void add(long bytes) {
    needed += bytes;
    if (needed - claimed < STEP) {
      return;
    } else if (claimed == 0) { // a later look would count this work twice
      HeapUse use = heap.get();
      spare = use.free() - use.capacity() / RESERVE;
    }
    long more = needed - claimed;
    long before = OF_PROCESS.getAndUpdate(all -> all + more > spare / 2 ? all : all + more);
    if (before + more > spare / 2) {
      throw new HeapShortException();
    }
    claimed = needed;
  }

  /** So many bytes have become garbage, and this work may use them again. */
  public void subtract(long bytes) {
    needed -= bytes;
  }

  @Override
  public void close() {
    OF_PROCESS.addAndGet(-claimed);
    claimed = 0;
  }
}
