package io.synod.callbacks;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Detects code that does not return: its thread checks the progress of each watched piece of work
 * once a second. It counts these checks and not the time, so that a process that was suspended does
 * not seem to hang.
 */
public final class Watchdog implements AutoCloseable {
  private static final Duration LOOK = Duration.ofSeconds(1);
  /** The number of checks without progress before the first report. */
  private static final int FIRST_REPORT = 5;

  private final Map<Work, Seen> works = new ConcurrentHashMap<>();
  private final long lookNanos;
  private volatile BooleanSupplier other = () -> false;
  private volatile boolean closed;

  /** Work that one thread does in steps. All methods may be called on any thread. */
  public interface Work {
    /** The thread that does the work; null while there is nothing to do. */
    Thread thread();

    /** A number that changes at the end of each step. */
    long step();

    /**
     * Reports a step that takes long. Called after 5 seconds, then after 10, 20, 40, … until the
     * step ends.
     *
     * @param where has the stack trace of the thread
     */
    void stuck(long seconds, Stack where);
  }

  /** The stack trace of a thread, as an exception, so that every logger can print it. */
  public static final class Stack extends Exception {
    private static final long serialVersionUID = 1L;

    /** The present stack trace of a thread. */
    public Stack(Thread thread) {
      super("thread '" + thread.getName() + "' is here", null, false, true);
      setStackTrace(thread.getStackTrace());
    }
  }

  /** The last observed state of a piece of work; used on the watchdog's thread only. */
  private static final class Seen {
    private final boolean untilIdle;
    private long step;
    private int looks;
    private int nextReport = FIRST_REPORT;

    Seen(boolean untilIdle) {
      this.untilIdle = untilIdle;
    }
  }

  /** Starts the thread, which gets this name. */
  public Watchdog(String name) {
    this(name, LOOK);
  }

  Watchdog(String name, Duration look) {
    this.lookNanos = look.toNanos();
    Thread thread = new Thread(this::run, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Starts to watch this work. */
  public void add(Work work) {
    works.put(work, new Seen(false));
  }

  /**
   * Watches this work until a check finds it idle, so that thousands of idle ones cost nothing.
   * Call it in each step, when {@link Work#thread} names the thread.
   */
  public void whileBusy(Work work) {
    if (!works.containsKey(work)) {
      works.put(work, new Seen(true));
    }
  }

  /** Stops watching this work. */
  public void remove(Work work) {
    works.remove(work);
  }

  /** Sets a further check, which returns whether it must go on after {@link #close}. */
  void alsoCheck(BooleanSupplier check) {
    other = check;
  }

  private void run() {
    boolean goesOn = true;
    while (goesOn) {
      pause();
      works.forEach(this::check);
      goesOn = other.getAsBoolean() || !closed
          || works.keySet().stream().anyMatch(work -> work.thread() != null);
    }
  }

  /** {@code park} may return early for no reason. */
  private void pause() {
    long end = System.nanoTime() + lookNanos;
    for (long left = lookNanos; left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(this, left);
    }
  }

  private void check(Work work, Seen seen) {
    Thread thread = work.thread();
    long step = work.step();
    if (thread == null || step != seen.step) {
      seen.step = step;
      seen.looks = 0;
      seen.nextReport = FIRST_REPORT;
      if (thread == null && seen.untilIdle) {
        forgetUnlessBusy(work);
      }
      return;
    }
    seen.looks++;
    if (seen.looks == seen.nextReport) {
      seen.nextReport *= 2;
      work.stuck(seen.looks * TimeUnit.NANOSECONDS.toMillis(lookNanos) / 1000, new Stack(thread));
    }
  }

  /** A step that has just begun may have found itself still watched. */
  private void forgetUnlessBusy(Work work) {
    works.remove(work);
    if (work.thread() != null) {
      whileBusy(work);
    }
  }

  /** The thread ends as soon as no work is active; until then it continues to watch. */
  @Override
  public void close() {
    closed = true;
  }
}
