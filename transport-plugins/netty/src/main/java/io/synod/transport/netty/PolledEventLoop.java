package io.synod.transport.netty;

import io.netty.channel.ManualIoEventLoop;
import io.synod.api.transport.Poller;
import java.util.concurrent.TimeUnit;

/** An event loop of Netty without a thread: it runs when the thread that created it polls. */
final class PolledEventLoop extends ManualIoEventLoop implements Poller {
  /** Netty adds the time to its clock, which must not overflow. */
  private static final long MAX_WAIT_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Netty forgets a wake-up that comes before the thread blocks. */
  private volatile boolean woken;

  PolledEventLoop() {
    super(Thread.currentThread(), Sockets.handler());
  }

  @Override
  public void poll(long waitNanos) {
    if (waitNanos == 0) {
      runNow();
    } else {
      run(Math.min(waitNanos, MAX_WAIT_NANOS));
    }
    woken = false;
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
      runNow();
    }
  }
}
