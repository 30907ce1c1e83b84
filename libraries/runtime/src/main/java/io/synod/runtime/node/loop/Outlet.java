package io.synod.runtime.node.loop;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Collects what the loops of a pool hand to the disk and the network, and passes it on when the
 * loops that wait now have had their turns. So many groups share one write and one fsync. If no
 * loop waits, nothing is delayed. Tasks run in order, and must not throw. Thread-safe.
 */
final class Outlet implements Executor {
  private final ThreadPoolExecutor pool;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  /** Whether a flush is queued or running. */
  private final AtomicBoolean due = new AtomicBoolean();

  Outlet(ThreadPoolExecutor pool) {
    this.pool = pool;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (due.get() || !due.compareAndSet(false, true)) {
      return;
    } else if (pool.getQueue().isEmpty()) {
      flush();
    } else {
      pool.execute(this::flush);
    }
  }

  private void flush() {
    do {
      for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
        task.run();
      }
      due.set(false);
    } while (!tasks.isEmpty() && due.compareAndSet(false, true));
  }
}
