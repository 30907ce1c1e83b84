package io.synod.runtime.node.request;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;

/**
 * The stage of a command or read. The first thread that blocks for it can be woken directly, and
 * then completes the stage itself. So the thread that answers never runs a chained function.
 * Thread-safe.
 */
final class CallerStage<T> extends CompletableFuture<T> {
  @SuppressWarnings("rawtypes") // a class literal has no type arguments
  private static final AtomicReferenceFieldUpdater<CallerStage, Sleep> SLEEP =
      AtomicReferenceFieldUpdater.newUpdater(CallerStage.class, Sleep.class, "sleep");

  /** Null until a thread blocks. */
  private volatile Sleep sleep;
  /** Null unless the answer is to bypass the thread for callbacks. */
  private volatile T answer;

  private sealed interface Sleep {}

  private record Asleep(Thread thread) implements Sleep {}

  private record Woken(Runnable duty) implements Sleep {}

  /** The thread has stopped waiting without being woken. */
  private enum Left implements Sleep { LEFT }

  /** Whether a thread blocks for this stage, and nothing else depends on it. */
  boolean isOnlyAwaited() {
    return sleep instanceof Asleep && getNumberOfDependents() == 1;
  }

  /** Stores the answer, with which {@link #settle} completes the stage. Call {@link #wake} next. */
  void publish(T value) {
    answer = value;
  }

  /**
   * Wakes the blocked thread, which runs {@code duty} before any code of the user.
   *
   * @return false if that thread has gone, so that another one must call {@link #settle}
   */
  boolean wake(Runnable duty) {
    if (sleep instanceof Asleep asleep && SLEEP.compareAndSet(this, asleep, new Woken(duty))) {
      LockSupport.unpark(asleep.thread);
      return true;
    }
    return false;
  }

  /** Completes the stage if its answer is published, and so runs what is chained to it. */
  void settle() {
    T value = answer;
    if (value != null) {
      complete(value);
    }
  }

  @Override
  public boolean isDone() {
    settle();
    return super.isDone();
  }

  @Override
  public T getNow(T ifAbsent) {
    settle();
    return super.getNow(ifAbsent);
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    settle();
    return super.cancel(mayInterrupt);
  }

  @Override
  public T join() {
    block(Long.MAX_VALUE);
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    block(Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return super.get(block(unit.toNanos(timeout)), TimeUnit.NANOSECONDS);
  }

  /** Returns the time that is left. It may return early, and leaves an interrupt as it is. */
  private long block(long nanos) {
    Thread thread = Thread.currentThread();
    if (isDone() || sleep != null || nanos <= 0 || !wakesPromptly(thread)) {
      return nanos;
    }
    whenComplete((value, failure) -> wake(() -> {})); // first, so that it is the one dependent
    Asleep asleep = new Asleep(thread);
    if (!SLEEP.compareAndSet(this, null, asleep)) {
      return nanos;
    }
    long left = nanos;
    try {
      while (sleep instanceof Asleep && !super.isDone() && left > 0 && !thread.isInterrupted()) {
        left = park(left);
      }
    } finally {
      if (!SLEEP.compareAndSet(this, asleep, Left.LEFT)) {
        ((Woken) sleep).duty.run();
      }
    }
    settle();
    return left;
  }

  private long park(long nanos) {
    if (nanos == Long.MAX_VALUE) {
      LockSupport.park(this);
      return nanos;
    }
    long began = System.nanoTime();
    LockSupport.parkNanos(this, nanos);
    return nanos - (System.nanoTime() - began);
  }

  /** A pool must learn that its thread blocks, and a virtual thread may find no carrier. */
  private static boolean wakesPromptly(Thread thread) {
    return !(thread instanceof ForkJoinWorkerThread)
        && !thread.getClass().getName().equals("java.lang.VirtualThread");
  }
}
