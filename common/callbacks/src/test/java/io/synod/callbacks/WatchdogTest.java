package io.synod.callbacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WatchdogTest {
  private static final class Counted implements Watchdog.Work {
    private final AtomicInteger looks = new AtomicInteger();
    private final Semaphore reports = new Semaphore(0);
    private volatile Thread thread;

    @Override
    public Thread thread() {
      return thread;
    }

    @Override
    public long step() {
      looks.incrementAndGet();
      return 0;
    }

    @Override
    public void stuck(long seconds, Watchdog.Stack where) {
      reports.release();
    }
  }

  @Test
  void workIsLookedAtOnlyUntilItIsIdle() throws InterruptedException {
    Counted idle = new Counted();
    Counted busy = new Counted();
    busy.thread = Thread.currentThread();
    try (Watchdog watchdog = new Watchdog("watch", Duration.ofMillis(1))) {
      watchdog.whileBusy(idle);
      watchdog.whileBusy(busy);
      busy.reports.acquire();
      busy.thread = null;
    }
    assertThat(idle.looks).hasValue(1);
  }
}
