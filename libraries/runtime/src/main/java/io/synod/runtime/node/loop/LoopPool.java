package io.synod.runtime.node.loop;

import io.synod.api.effect.Timers;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A few threads for the loops of many nodes. A loop with work gets one turn, and then queues behind
 * the others. For each thread that a long turn holds, the pool has one more. So a slow or stuck
 * state machine takes no thread from other groups.
 */
public final class LoopPool implements AutoCloseable {
  private static final long LOOK_MILLIS = 100;
  /** A thread that runs may only lack a processor, and then more threads would do harm. */
  private static final long RUNNING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long WAITING_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  /** Long sleeps end at multiples of this, so that one wake-up serves the alarms of many loops. */
  private static final long TICK_NANOS = 1 << 22;
  private static final long LONG_SLEEP_NANOS = 8 * TICK_NANOS;
  private static final int MAX_MORE = 512;
  private static final int CROWD_PER_THREAD = 32;
  private static final long SPARE_SECONDS = 10;

  private final int size = Math.max(2, Runtime.getRuntime().availableProcessors());
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();
  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor alarms;
  private final RoundQueue rounds;
  private final Outlet outlet;
  private final LongSupplier turnClock;

  /** {@code name} begins the names of the threads. {@code host} carries the loops' messages. */
  @SuppressWarnings("FutureReturnValueIgnored") // resizing does not fail
  public LoopPool(String name, EventLoop host) {
    this(name, host, System::nanoTime);
    alarms.scheduleWithFixedDelay(this::resize, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Measures the turns with that clock, and leaves it to the caller to {@link #resize}. */
  LoopPool(String name, EventLoop host, LongSupplier turnClock) {
    this.turnClock = turnClock;
    threads = new ThreadPoolExecutor(size, size, SPARE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), task -> new Worker(task, name + "-groups"),
        new ThreadPoolExecutor.DiscardPolicy());
    rounds = new RoundQueue(threads, task -> host.post(task::run), host::isBehind);
    outlet = new Outlet(threads);
    alarms = new ScheduledThreadPoolExecutor(1, task -> {
      Thread thread = new Thread(task, name + "-timers");
      thread.setDaemon(true);
      return thread;
    }, new ThreadPoolExecutor.DiscardPolicy());
    alarms.setRemoveOnCancelPolicy(true);
  }

  /**
   * A pause of the JVM makes all turns look long. The threads that it adds must end also while
   * there is work for them, or they would leave the loop of the host no processor time.
   */
  void resize() {
    workers.forEach(Worker::noteLongTurn);
    int needed = sizeWith(Worker::isHeld);
    int allowed = Math.max(needed, sizeWith(Worker::mayTakeLong));
    threads.setMaximumPoolSize(Math.max(allowed, threads.getCorePoolSize()));
    threads.setCorePoolSize(needed);
    threads.setMaximumPoolSize(allowed);
  }

  int spareThreads() {
    return threads.getCorePoolSize() - size;
  }

  private int sizeWith(Predicate<Worker> replaced) {
    return size + (int) Math.min(workers.stream().filter(replaced).count(), MAX_MORE);
  }

  /** For how long the present turn of a loop of a pool has run; 0 if there is none. Any thread. */
  public static long turnNanos(EventLoop loop) {
    return loop.thread() instanceof Worker worker ? worker.busyNanos() : 0;
  }

  /** Whether many loops wait for their turn. Any thread. */
  public boolean isCrowded() {
    return threads.getQueue().size() + rounds.size() > CROWD_PER_THREAD * size;
  }

  /** For what the turns hand to the disk and the network; see {@link Outlet}. */
  public Executor outlet() {
    return outlet;
  }

  /** Timers for the periodic tasks of that loop; see {@link RoundQueue}. */
  public Timers rounds(EventLoop loop, Timers exact) {
    return rounds.timers(task -> loop.post(task::run), exact);
  }

  LoopRunner runner(EventLoop loop) {
    return new Share(loop);
  }

  /** Turns that run are finished; no others begin. Does not wait. */
  @Override
  public void close() {
    alarms.shutdownNow();
    threads.shutdown();
  }

  private final class Worker extends Thread {
    private static final long IDLE = Long.MIN_VALUE;

    private volatile long busySince = IDLE;
    /** Null between turns. */
    private volatile Share share;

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

    void noteLongTurn() {
      Share current = share;
      if (current != null && busyNanos() >= RUNNING_NANOS) {
        current.slowUntil = turnClock.getAsLong() + TimeUnit.SECONDS.toNanos(SPARE_SECONDS);
      }
    }

    /** Whether it waits within a turn, or runs a loop that has had a long turn lately. */
    boolean mayTakeLong() {
      Share current = share;
      return current != null && (current.slowUntil - turnClock.getAsLong() > 0
          || getState() == State.WAITING || getState() == State.TIMED_WAITING);
    }

    long busyNanos() {
      long since = busySince;
      return since == IDLE ? 0 : turnClock.getAsLong() - since;
    }
  }

  /** One loop. It is in the queue or running at most once. */
  private final class Share implements LoopRunner, Runnable {
    private static final int IDLE = 0;
    private static final int SCHEDULED = 1;
    /** Also woken since its turn has begun. */
    private static final int AGAIN = 2;

    private final EventLoop loop;
    /** Not idle before the start, so that nothing runs before it. */
    private final AtomicInteger state = new AtomicInteger(SCHEDULED);
    private volatile Thread running;
    private ScheduledFuture<?> alarm;
    private long alarmNanos;
    /** For the thread that resizes the pool. */
    private long slowUntil = turnClock.getAsLong();

    Share(EventLoop loop) {
      this.loop = loop;
    }

    @Override
    public void start() {
      threads.execute(this);
    }

    @Override
    public void wake() {
      if (state.get() != AGAIN
          && state.getAndUpdate(before -> before == IDLE ? SCHEDULED : AGAIN) == IDLE) {
        threads.execute(this);
      }
    }

    @Override
    public void run() {
      Worker worker = (Worker) Thread.currentThread();
      state.set(SCHEDULED);
      worker.busySince = turnClock.getAsLong();
      worker.share = this;
      running = worker;
      // The timer of an alarm may be cancelled, and the task of a wake-up may have run already.
      boolean goesOn = !loop.hasWork() && loop.sleepNanos() > 0 || loop.runTurn();
      running = null;
      worker.share = null;
      worker.busySince = Worker.IDLE;
      if (!goesOn) {
        cancelAlarm(); // it stays scheduled, and so is never run again
      } else if (loop.hasWork() || !setAlarm() || !state.compareAndSet(SCHEDULED, IDLE)) {
        threads.execute(this);
      }
    }

    /** Returns false if a timer is due already. An earlier alarm is kept, as that is cheaper. */
    private boolean setAlarm() {
      long sleep = loop.sleepNanos();
      long now = System.nanoTime();
      if (sleep > 0 && sleep != LoopTimers.NEVER) {
        long due = sleep < LONG_SLEEP_NANOS ? now + sleep : (now + sleep) | (TICK_NANOS - 1);
        if (alarm == null || alarmNanos - now <= 0 || alarmNanos - due > 0) {
          cancelAlarm();
          alarmNanos = due;
          alarm = alarms.schedule(this::wake, due - now, TimeUnit.NANOSECONDS);
        }
      }
      return sleep > 0;
    }

    private void cancelAlarm() {
      if (alarm != null) {
        alarm.cancel(false);
      }
    }

    @Override
    public boolean isIdle() {
      return running == null;
    }

    @Override
    public Thread thread() {
      return running;
    }
  }
}
