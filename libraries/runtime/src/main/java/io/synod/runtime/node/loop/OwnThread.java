package io.synod.runtime.node.loop;

import io.synod.api.transport.Poller;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs one loop. Between two turns it polls the network, if the transport allows that, and sleeps
 * if there is nothing to do. The thread is a daemon, because code of the user may block it forever;
 * {@code Shutdown} keeps the process running.
 */
final class OwnThread implements LoopRunner {
  private final EventLoop loop;
  private final long spinNanos;
  private final Thread thread;
  private final AtomicBoolean parked = new AtomicBoolean();
  private volatile Poller poller = new Parking();

  OwnThread(EventLoop loop, String name, long spinNanos) {
    this.loop = loop;
    this.spinNanos = spinNanos;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  private void run() {
    boolean goesOn = true;
    while (goesOn) {
      goesOn = loop.runTurn();
    }
  }

  @Override
  public void start() {
    thread.start();
  }

  @Override
  public void pollWith(Poller network) {
    poller = network;
  }

  @Override
  public void afterTurn() {
    if (spinNanos > 0 && spinFindsWork()) {
      return;
    }
    parked.set(true);
    VarHandle.fullFence();
    poller.poll(loop.hasWork() ? 0 : loop.sleepNanos());
    parked.set(false);
  }

  private boolean spinFindsWork() {
    long start = System.nanoTime();
    do {
      poller.poll(0);
      if (loop.hasWork() || loop.sleepNanos() == 0) {
        return true;
      }
      Thread.onSpinWait();
    } while (System.nanoTime() - start <= spinNanos);
    return false;
  }

  @Override
  public void wake() {
    if (parked.get() && parked.compareAndSet(true, false)) {
      poller.wakeUp();
    }
  }

  @Override
  public boolean isIdle() {
    return parked.get();
  }

  @Override
  public Thread thread() {
    return thread;
  }

  /** Waits without a network. */
  private final class Parking implements Poller {
    @Override
    public void poll(long waitNanos) {
      LockSupport.parkNanos(this, waitNanos);
    }

    @Override
    public void wakeUp() {
      LockSupport.unpark(thread);
    }
  }
}
