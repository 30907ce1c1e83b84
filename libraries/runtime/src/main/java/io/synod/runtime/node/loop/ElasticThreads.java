package io.synod.runtime.node.loop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A pool that has one more thread for each that a long task holds. So a slow or stuck user takes no
 * thread from the others.
 */
final class ElasticThreads {
  /** A thread that runs may only lack a processor, and then more threads would do harm. */
  private static final long RUNNING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long WAITING_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int MAX_MORE = 512;
  private static final long SPARE_SECONDS = 10;

  private final int size;
  private final LongSupplier clock;
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final ThreadPoolExecutor threads;

  ElasticThreads(String name, int size, LongSupplier clock) {
    this.size = size;
    this.clock = clock;
    threads = new ThreadPoolExecutor(size, size, SPARE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), task -> new Worker(task, name),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  ThreadPoolExecutor executor() {
    return threads;
  }

  /**
   * A pause of the JVM makes all tasks look long. The threads that it adds must end also while
   * there is work for them, or they would leave the loop of the host no processor time.
   */
  void resize() {
    workers.forEach(Worker::noteLongTask);
    int needed = sizeWith(Worker::isHeld);
    int allowed = Math.max(needed, sizeWith(Worker::mayTakeLong));
    threads.setMaximumPoolSize(Math.max(allowed, threads.getCorePoolSize()));
    threads.setCorePoolSize(needed);
    threads.setMaximumPoolSize(allowed);
  }

  int spare() {
    return threads.getCorePoolSize() - size;
  }

  private int sizeWith(Predicate<Worker> replaced) {
    return size + (int) Math.min(workers.stream().filter(replaced).count(), MAX_MORE);
  }

  /** For how long the present task of that thread has run; 0 if it is none of such a pool. */
  static long busyNanos(Thread thread) {
    return thread instanceof Worker worker ? worker.busyNanos() : 0;
  }

  /** One whose tasks run one after the other. */
  final class User {
    /** For the thread that resizes the pool. */
    private long slowUntil = clock.getAsLong();

    /** Runs a task of this user on the calling thread, which is of the pool. */
    boolean run(BooleanSupplier task) {
      Worker worker = (Worker) Thread.currentThread();
      worker.busySince = clock.getAsLong();
      worker.user = this;
      try {
        return task.getAsBoolean();
      } finally {
        worker.user = null;
        worker.busySince = Worker.IDLE;
      }
    }
  }

  private final class Worker extends Thread {
    private static final long IDLE = Long.MIN_VALUE;

    private volatile long busySince = IDLE;
    /** Null between tasks. */
    private volatile User user;

    Worker(Runnable task, String name) {
      super(task, name);
      setDaemon(true);
    }

    @Override
    public void run() {
      workers.add(this);
      try {
        super.run();
      } finally {
        workers.remove(this);
      }
    }

    boolean isHeld() {
      return busyNanos() >= (mayTakeLong() ? WAITING_NANOS : RUNNING_NANOS);
    }

    void noteLongTask() {
      User current = user;
      if (current != null && busyNanos() >= RUNNING_NANOS) {
        current.slowUntil = clock.getAsLong() + TimeUnit.SECONDS.toNanos(SPARE_SECONDS);
      }
    }

    /** Whether it waits within a task, or works for a user that has had a long one lately. */
    boolean mayTakeLong() {
      User current = user;
      return current != null && (current.slowUntil - clock.getAsLong() > 0
          || getState() == State.WAITING || getState() == State.TIMED_WAITING);
    }

    long busyNanos() {
      long since = busySince;
      return since == IDLE ? 0 : clock.getAsLong() - since;
    }
  }
}
