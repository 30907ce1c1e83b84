package io.synod.runtime.node.loop;

import io.synod.api.effect.Timers;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A few threads for the loops of many nodes, and a few for their state machines. A loop with work
 * gets one turn, and then queues behind the others.
 */
public final class LoopPool implements AutoCloseable {
  private static final long LOOK_MILLIS = 100;
  /** Long sleeps end at multiples of this, so that one wake-up serves the alarms of many loops. */
  private static final long TICK_NANOS = 1 << 22;
  private static final long LONG_SLEEP_NANOS = 8 * TICK_NANOS;
  private static final int CROWD_PER_THREAD = 32;

  private final int size = Math.max(2, Runtime.getRuntime().availableProcessors());
  private final ElasticThreads turns;
  private final ElasticThreads machines;
  private final ThreadPoolExecutor threads;
  private final ScheduledThreadPoolExecutor alarms;
  private final RoundQueue rounds;
  private final Outlet outlet;

  /** {@code name} begins the names of the threads. {@code host} carries the loops' messages. */
  @SuppressWarnings("FutureReturnValueIgnored") // resizing does not fail
  public LoopPool(String name, EventLoop host) {
    this(name, host, System::nanoTime);
    alarms.scheduleWithFixedDelay(this::resize, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Measures the turns with that clock, and leaves it to the caller to {@link #resize}. */
  LoopPool(String name, EventLoop host, LongSupplier turnClock) {
    turns = new ElasticThreads(name + "-groups", size, turnClock);
    machines = new ElasticThreads(name + "-machines", size, turnClock);
    threads = turns.executor();
    rounds = new RoundQueue(threads, task -> host.post(task::run), host::isBehind);
    outlet = new Outlet(threads);
    alarms = new ScheduledThreadPoolExecutor(1, task -> {
      Thread thread = new Thread(task, name + "-timers");
      thread.setDaemon(true);
      return thread;
    }, new ThreadPoolExecutor.DiscardPolicy());
    alarms.setRemoveOnCancelPolicy(true);
  }

  void resize() {
    turns.resize();
    machines.resize();
  }

  int spareThreads() {
    return turns.spare();
  }

  /** For the state machine of one group. */
  public Executor machine() {
    ElasticThreads.User user = machines.new User();
    return task -> machines.executor().execute(() -> user.run(() -> {
      task.run();
      return true;
    }));
  }

  /** For how long the present turn of a loop of a pool has run; 0 if there is none. Any thread. */
  public static long turnNanos(EventLoop loop) {
    return ElasticThreads.busyNanos(loop.thread());
  }

  /** Whether many loops wait for their turn. Any thread. */
  public boolean isCrowded() {
    return threads.getQueue().size() + rounds.size() > CROWD_PER_THREAD * size;
  }

  /** For what the turns hand to other threads; see {@link Outlet}. */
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
    machines.executor().shutdown();
  }

  /** One loop. It is in the queue or running at most once. */
  private final class Share implements LoopRunner, Runnable, BooleanSupplier {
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
    private final ElasticThreads.User user = turns.new User();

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
      state.set(SCHEDULED);
      boolean goesOn = user.run(this);
      if (!goesOn) {
        cancelAlarm(); // it stays scheduled, and so is never run again
      } else if (loop.hasWork() || !setAlarm() || !state.compareAndSet(SCHEDULED, IDLE)) {
        threads.execute(this);
      }
    }

    @Override
    public boolean getAsBoolean() {
      running = Thread.currentThread();
      // The timer of an alarm may be cancelled, and the task of a wake-up may have run already.
      boolean goesOn = !loop.hasWork() && loop.sleepNanos() > 0 || loop.runTurn();
      running = null;
      return goesOn;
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
