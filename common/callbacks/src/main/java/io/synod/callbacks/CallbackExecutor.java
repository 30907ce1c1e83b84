package io.synod.callbacks;

import io.synod.security.SafeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs callbacks of the user in batches, on the user's executor or on a thread of its own. The
 * callbacks of one batch run one after the other. An exception or error ends only the callback that
 * throws it. If a callback has not returned after 5 seconds, its stack trace is logged, and another
 * thread continues with the rest of its batch. On the executor's own thread, the other thread also
 * takes all later batches.
 */
public final class CallbackExecutor implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(CallbackExecutor.class);
  /** While this many threads are blocked, further callbacks wait. */
  private static final int MAX_BLOCKED = 64;

  private final String owner;
  private final String threadName;
  private final Optional<UsersExecutor> users;
  private final Watchdog watchdog;
  private final AtomicInteger blocked = new AtomicInteger();
  /** The batches for which later ones would wait. */
  private final AtomicInteger unfinished = new AtomicInteger();
  /** Its own thread and its queue; null before the first use. Guarded by this. */
  private ThreadPoolExecutor own;
  private boolean closed;

  /** Callbacks that are run together. */
  public interface Batch {
    /** The number of callbacks. */
    int size();

    /** Runs one callback. Called once for each. */
    void run(int index);
  }

  /**
   * Starts no thread before the first batch.
   *
   * @param owner the name in log messages, such as {@code node n1}
   * @param threads the beginning of the names of its threads
   * @param users the user's executor; if empty, the callbacks run on a thread of this object
   */
  public CallbackExecutor(String owner, String threads, Optional<Executor> users) {
    this(owner, threads, users, new Watchdog(threads + "-watch"));
  }

  CallbackExecutor(String owner, String threads, Optional<Executor> users, Watchdog watchdog) {
    this.owner = owner;
    this.threadName = threads + "-callbacks";
    this.users = users.map(executor -> new UsersExecutor(owner, executor, this::executeHere));
    this.watchdog = watchdog;
    this.users.ifPresent(executor -> watchdog.alsoCheck(executor::check));
  }

  /** Whether it has no executor of the user. */
  public boolean hasOwnThread() {
    return users.isEmpty();
  }

  /** Whether each callback that was passed in has returned, or blocks and was passed by. */
  public boolean isIdle() {
    return unfinished.get() == 0;
  }

  /** The watchdog of the callbacks. The caller can add other work to it. */
  public Watchdog watchdog() {
    return watchdog;
  }

  /**
   * Runs a batch. May be called on any thread; does not throw. Blocks only if the user's executor
   * does.
   */
  public void run(Batch batch) {
    unfinished.incrementAndGet();
    execute(new Run(batch, 0));
  }

  /** Runs a single callback, like a batch. */
  public void run(Runnable callback) {
    run(new Batch() {
      @Override
      public int size() {
        return 1;
      }

      @Override
      public void run(int index) {
        callback.run();
      }
    });
  }

  private void execute(Run run) {
    if (users.isPresent()) {
      users.get().execute(run);
    } else {
      executeHere(run);
    }
  }

  private synchronized void executeHere(Runnable run) {
    if (own == null || own.isShutdown()) {
      own = newThread();
    }
    executeOn(own, run);
    if (closed) {
      own.shutdown(); // its thread ends after the queued batches
    }
  }

  private static void executeOn(ThreadPoolExecutor thread, Runnable task) {
    if (task instanceof Run run) {
      run.ownThread = thread;
    }
    thread.execute(task);
  }

  private ThreadPoolExecutor newThread() {
    return new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
      Thread thread = new Thread(task, threadName);
      thread.setDaemon(true);
      return thread;
    });
  }

  /**
   * A callback blocks the executor's own thread: a new thread takes over its queue, after {@code
   * rest}.
   */
  private synchronized void replace(ThreadPoolExecutor stuck, Run rest) {
    List<Runnable> waiting = new ArrayList<>();
    stuck.getQueue().drainTo(waiting);
    if (own == stuck || own.isShutdown()) {
      own = newThread();
    }
    executeOn(own, rest);
    waiting.forEach(task -> executeOn(own, task));
    stuck.shutdown();
    if (closed) {
      own.shutdown();
    }
  }

  /** Callbacks that were passed in before still run. Does not wait for them. */
  @Override
  public synchronized void close() {
    closed = true;
    watchdog.close();
    if (own != null) {
      own.shutdown();
    }
  }

  /** A batch, or the rest of one, on one thread. */
  private final class Run implements UsersExecutor.Task, Watchdog.Work {
    private static final int NOT_STARTED = -1;
    private static final int TAKEN_OVER = -2;

    private final Batch batch;
    private final int first;
    /** The index of the callback that runs. The thread that changes it runs the next callback. */
    private final AtomicInteger at = new AtomicInteger(NOT_STARTED);
    private volatile Thread thread;
    /** Null on the user's executor. */
    private volatile ThreadPoolExecutor ownThread;

    Run(Batch batch, int first) {
      this.batch = batch;
      this.first = first;
    }

    @Override
    public boolean hasStarted() {
      return at.get() != NOT_STARTED;
    }

    @Override
    public void run() {
      if (!at.compareAndSet(NOT_STARTED, first)) {
        return;
      }
      thread = Thread.currentThread();
      watchdog.add(this);
      int index = first;
      while (index < batch.size()) {
        runOne(index);
        if (!at.compareAndSet(index, index + 1)) {
          blocked.decrementAndGet();
          break;
        }
        index++;
      }
      if (index == batch.size()) {
        unfinished.decrementAndGet();
      }
      watchdog.remove(this);
    }

    private void runOne(int index) {
      try {
        batch.run(index);
      } catch (Throwable e) { // errors too: the other callbacks must still run
        LOG.warn("a callback of {} threw an exception, which affects nothing else. Handle it in the"
            + " callback", owner, e);
      } finally {
        Thread.interrupted(); // a callback that interrupts its thread interrupts no other one
      }
    }

    @Override
    public Thread thread() {
      return thread;
    }

    @Override
    public long step() {
      return at.get();
    }

    @Override
    public void stuck(long seconds, Watchdog.Stack where) {
      LOG.warn("a callback of {} has not returned for {} s and may delay others. If it waits for"
          + " another command or read, chain that with thenCompose instead; if it takes long, run"
          + " it on an executor of your own, with a method like thenApplyAsync",
          owner, seconds, where);
      int index = at.get();
      if (index != TAKEN_OVER && blocked.get() < MAX_BLOCKED
          && at.compareAndSet(index, TAKEN_OVER)) {
        blocked.incrementAndGet();
        Run rest = new Run(batch, index + 1);
        if (ownThread != null) {
          replace(ownThread, rest);
        } else if (rest.first < batch.size()) {
          // The executor may run the task on the calling thread, which must not be this one.
          executeHere(() -> execute(rest));
        } else {
          unfinished.decrementAndGet();
        }
      }
    }
  }
}
