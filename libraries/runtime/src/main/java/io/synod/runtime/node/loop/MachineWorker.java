package io.synod.runtime.node.loop;

import io.synod.api.effect.Timers;
import io.synod.callbacks.Watchdog;
import io.synod.replication.machine.MachineRunner;
import io.synod.replication.machine.MachineRunner.Hook;
import io.synod.replication.machine.Slice;
import io.synod.security.SafeLog;
import io.synod.serving.LoopTask;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the state machine of one loop on other threads: a node's own, or those of its host. Loop
 * thread only, unless a method says otherwise.
 */
public final class MachineWorker implements MachineRunner, Watchdog.Work {
  private static final SafeLog LOG = SafeLog.of(MachineWorker.class);
  /** For how long a node that stops waits for a call of its state machine. */
  private static final long LAST_CALL_MILLIS = 5_000;
  private static final long LOOK_MILLIS = 100;
  /** Slices for which nobody waits begin at least so far apart, and wait at most twice as long. */
  private static final long COLLECT_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final String name;
  private final EventLoop loop;
  private final Executor threads;
  private final Executor outlet;
  private final Watchdog watchdog;
  private final Set<Hook> overridden;
  private final Supplier<String> doing;
  /** Null unless work waits for the end of the turn. */
  private MachineRunner.Work requested;
  /** Null unless its results are still to be taken. */
  private Run running;
  /** By the clock of the timers, which begins at 0. */
  private long begunNanos = -COLLECT_NANOS;
  /** Causes a turn that hands the collected calls over; null if none are collected. */
  private Timers.Timer collecting;
  private volatile Thread thread;
  private volatile long runs;

  /**
   * Nothing runs before the first work.
   *
   * @param outlet passes the work of a turn on; a host collects that of many groups, so that its
   *     threads are not woken for each
   * @param doing says on any thread what the state machine does, as a sentence for the log
   */
  public MachineWorker(String name, EventLoop loop, Executor threads, Executor outlet,
      Watchdog watchdog, Set<Hook> overridden, Supplier<String> doing) {
    this.name = name;
    this.loop = loop;
    this.threads = threads;
    this.outlet = outlet;
    this.watchdog = watchdog;
    this.overridden = overridden;
    this.doing = doing;
  }

  @Override
  public boolean overrides(Hook hook) {
    return overridden.contains(hook);
  }

  @Override
  public void start(MachineRunner.Work work) {
    requested = work;
  }

  /** Hands over all that the turn has asked for, unless that can wait for more. */
  public void endOfTurn() {
    if (requested == null || !requested.mayCollect()
        || loop.timers().now() - begunNanos >= COLLECT_NANOS) {
      handOver(outlet);
    } else if (collecting == null) {
      collecting = loop.timers().after(2 * COLLECT_NANOS, () -> {});
    }
  }

  private void handOver(Executor through) {
    if (collecting != null) {
      collecting.cancel();
      collecting = null;
    }
    if (requested != null) {
      begunNanos = loop.timers().now();
      Run run = new Run(requested);
      running = run;
      requested = null;
      Slice slice = run.work.begin();
      run.noteIfAwaited();
      through.execute(() -> threads.execute(() -> run.onMachine(slice)));
    } else if (running != null) {
      running.noteIfAwaited();
    }
  }

  @Override
  public void await() {
    handOver(Runnable::run); // the outlet may need the thread that waits here
    if (running != null) {
      while (!loop.isStopping() && !Waits.endsWithin(running.returned, LOOK_MILLIS)) {
        EventLoop.forgetInterrupt();
      }
      if (loop.isStopping()) {
        throw new CancellationException();
      }
      running.run();
    }
  }

  /** Whether the caller is code of the state machine. Any thread. */
  public boolean isCurrent() {
    return Thread.currentThread().equals(thread);
  }

  /**
   * After the last turn: makes the last call once no other one runs, and waits for a few seconds.
   *
   * @return completes when it has been made
   */
  public CompletableFuture<Void> finish(Runnable last) {
    boolean isIdle = running == null || running.returned.isDone();
    CompletableFuture<Void> made = isIdle ? CompletableFuture.runAsync(() -> as(last), threads)
        : running.returned.thenRun(() -> as(last));
    Thread busy = thread;
    if (busy != null && isInExit(busy)) {
      LOG.error("[{}] close() does not wait for the state machine: it has called System.exit(),"
          + " which in turn waits for close(). Nothing that was acknowledged is lost. Let the state"
          + " machine throw an exception instead", name, new Watchdog.Stack(busy));
    } else if (!isIdle && !Waits.endsWithin(made, LAST_CALL_MILLIS) && !running.returned.isDone()
        || !Waits.endsWithin(made, 3 * LAST_CALL_MILLIS)) {
      LOG.warn("[{}] stops although its state machine has not returned. {}Nothing that was"
          + " acknowledged is lost. End this process before you start the node again", name,
          doing.get(),
          new Watchdog.Stack(Objects.requireNonNullElse(thread, Thread.currentThread())));
    }
    return made;
  }

  private static boolean isInExit(Thread busy) {
    return Arrays.stream(busy.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one run at a time
  private void as(Runnable calls) {
    runs++;
    thread = Thread.currentThread();
    watchdog.whileBusy(this);
    try {
      calls.run();
    } finally {
      thread = null;
      EventLoop.forgetInterrupt();
    }
  }

  @Override
  public Thread thread() {
    return thread;
  }

  @Override
  public long step() {
    return runs;
  }

  @Override
  public void stuck(long seconds, Watchdog.Stack where) {
    LOG.warn("[{}] the state machine has been busy for {} s. The node still votes, but its own"
        + " requests wait. {}The stack trace shows the call", name, seconds, doing.get(), where);
  }

  private final class Run implements LoopTask {
    private final MachineRunner.Work work;
    private final CompletableFuture<Void> returned = new CompletableFuture<>();
    /** Only the loop writes it. */
    private volatile boolean isAwaited;
    /** Only the machine's thread writes it, before the loop gets this task. */
    private Slice.Result result;

    Run(MachineRunner.Work work) {
      this.work = work;
    }

    void onMachine(Slice slice) {
      as(() -> result = slice.run(System::nanoTime, loop::isStopping));
      returned.complete(null);
      if (!isAwaited || !result.isComplete() || !loop.tryToAnswer(work::isRoutine, this)) {
        loop.post(this);
      }
    }

    void noteIfAwaited() {
      if (!isAwaited && work.isAwaited()) {
        isAwaited = true;
      }
    }

    /** The fence puts this task before the read; the loop looks at its queue after the write. */
    @Override
    public boolean isUrgent() {
      VarHandle.fullFence();
      return isAwaited || !result.isComplete();
    }

    @Override
    public void run() {
      if (running == this) { // not if the loop has waited for it
        running = null;
        work.end(result);
      }
    }
  }
}
