package io.synod.testkit.cluster;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Waits in real time, for the tools and the testkit. Tests use Awaitility instead, which the users
 * of these must not receive.
 */
public final class Wait {
  private Wait() {}

  /** Looks at something that changes. */
  public interface Probe<T, E extends Exception> {
    T get() throws E, InterruptedException;
  }

  /** Asks at once and after each pause. Returns false if the limit has passed. */
  public static <E extends Exception> boolean until(
      Duration limit, long pauseMillis, Probe<Boolean, E> condition)
      throws E, InterruptedException {
    return until(limit, pauseMillis, condition, holds -> holds);
  }

  /** The same for a value. Returns the last one, which is not as wanted if the limit has passed. */
  public static <T, E extends Exception> T until(
      Duration limit, long pauseMillis, Probe<T, E> probe, Predicate<T> wanted)
      throws E, InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    T value = probe.get();
    while (!wanted.test(value) && end - System.nanoTime() > 0) {
      pause(pauseMillis);
      value = probe.get();
    }
    return value;
  }

  /** Lets time pass where the time itself is the purpose, such as the length of a fault. */
  public static void pause(long millis) throws InterruptedException {
    pause(Duration.ofMillis(millis));
  }

  /** The same for times that may be shorter than a millisecond. */
  public static void pause(Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    do {
      LockSupport.parkNanos(end - System.nanoTime());
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    } while (end - System.nanoTime() > 0);
  }
}
