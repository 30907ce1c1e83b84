package io.synod.runtime.node.loop;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits without the JDK's timer, whose thread would keep the class loader of the caller. */
public final class Waits {
  private Waits() {}

  /** Whether it ends in that time, even with a failure. An interrupt ends the wait, and stays. */
  public static boolean endsWithin(Future<?> work, long millis) {
    try {
      work.get(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return work.isDone();
    } catch (ExecutionException | TimeoutException e) {
      return work.isDone();
    }
  }
}
