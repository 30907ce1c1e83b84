package io.synod.transport.netty;

import io.netty.channel.ManualIoEventLoop;
import io.synod.api.transport.Poller;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An event loop of Netty without a thread: it runs when the thread that created it polls. While it
 * waits or is not polled, another thread may write to its sockets. So a vote leaves when its fsync
 * ends, also if the node's loop sleeps or applies commands.
 */
final class PolledEventLoop extends ManualIoEventLoop implements Poller {
  /** Netty adds the time to its clock, which must not overflow. */
  private static final long MAX_WAIT_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Held while Netty may write to a socket or close it. */
  private final Lock sockets;
  /** The tasks of {@link #pass} that have not run yet. */
  private final AtomicInteger queued = new AtomicInteger();
  /** Guarded by this. */
  private boolean closing;
  /** Netty forgets a wake-up that comes before the thread blocks. */
  private volatile boolean woken;

  PolledEventLoop() {
    this(new ReentrantLock());
  }

  private PolledEventLoop(Lock sockets) {
    super(Thread.currentThread(),
        executor -> new UnlockedWait(Sockets.handler().newHandler(executor), sockets));
    this.sockets = sockets;
  }

  @Override
  public void poll(long waitNanos) {
    sockets.lock();
    try {
      if (waitNanos == 0) {
        runNow();
      } else {
        run(Math.min(waitNanos, MAX_WAIT_NANOS));
      }
    } finally {
      sockets.unlock();
    }
    woken = false;
  }

  /** Runs a task after all that were passed before. A flush may need no poll. Any thread. */
  void pass(Runnable task) {
    if (enqueueUnlessWritten(task) && task instanceof FlushTask && inEventLoop()) {
      sockets.lock();
      try {
        runNonBlockingTasks(0);
      } finally {
        sockets.unlock();
      }
    }
  }

  /**
   * The rest of a frame is queued under both locks, so nothing gets before it. The journal's thread
   * must not wait while the loop reads large messages.
   */
  private synchronized boolean enqueueUnlessWritten(Runnable task) {
    boolean isFree = !closing && sockets.tryLock();
    try {
      if (isFree && queued.get() == 0 && task instanceof FlushTask flush && flush.writeDirectly()) {
        return false;
      }
      queued.incrementAndGet();
      execute(() -> {
        queued.decrementAndGet();
        task.run();
      });
      return true;
    } finally {
      if (isFree) {
        sockets.unlock();
      }
    }
  }

  /** Before a socket is closed outside a poll, because another one may get its descriptor. */
  synchronized void endDirectWrites() {
    closing = true;
  }

  @Override
  public void wakeUp() {
    woken = true;
    wakeup();
  }

  @Override
  protected boolean canBlock() {
    return !woken;
  }

  /** Closes the channels and the selector. Called by the thread that polls. */
  void end(long mostSeconds) {
    shutdownGracefully(0, mostSeconds, TimeUnit.SECONDS);
    while (!isTerminated()) {
      poll(0);
    }
  }
}
