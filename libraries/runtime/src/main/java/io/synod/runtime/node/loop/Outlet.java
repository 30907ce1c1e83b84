package io.synod.runtime.node.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Collects what the loops of a pool hand to the disk, the network and the state machines, and
 * passes it on when the loops that wait now have had their turns. So many groups share one write,
 * one fsync and one wake-up. If no loop waits, nothing is delayed. Tasks run in order, and must not
 * throw. Thread-safe.
 */
final class Outlet implements Executor {
  /** Without a limit, each message would queue twice on an overloaded host. */
  static final int MOST = 128;

  private final ThreadPoolExecutor pool;
  private final List<Runnable> tasks = new ArrayList<>();
  private final AtomicBoolean queued = new AtomicBoolean();
  /** Held while tasks run, to keep their order; taken before the lock of {@code tasks}. */
  private final Object running = new Object();

  Outlet(ThreadPoolExecutor pool) {
    this.pool = pool;
  }

  @Override
  public void execute(Runnable task) {
    int waiting;
    synchronized (tasks) {
      tasks.add(task);
      waiting = tasks.size();
    }
    if (waiting == MOST || waiting == 1 && pool.getQueue().isEmpty()) {
      flush();
    } else if (waiting == 1 && queued.compareAndSet(false, true)) {
      pool.execute(() -> {
        queued.set(false);
        flush();
      });
    }
  }

  private void flush() {
    synchronized (running) {
      List<Runnable> due;
      synchronized (tasks) {
        due = List.copyOf(tasks);
        tasks.clear();
      }
      due.forEach(Runnable::run);
    }
  }
}
