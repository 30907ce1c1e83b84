package io.synod.integration.harness;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Awaitility for questions to nodes, which may fail while these start or change their leader. */
public final class Waiting {
  private Waiting() {}

  /** Waits until the assertion holds and throws nothing. */
  public static void eventually(ThrowingRunnable assertion) {
    patiently().untilAsserted(assertion);
  }

  /** The same beside other clusters or clients, which it disturbs less by asking less often. */
  public static void eventuallyInParallel(ThrowingRunnable assertion) {
    patiently().pollInterval(Duration.ofMillis(100)).untilAsserted(assertion);
  }

  /** Repeats the step until its result is wanted, and returns that result. */
  public static <T> T until(Callable<T> step, Predicate<T> isWanted) {
    return patiently().until(step, isWanted);
  }

  private static ConditionFactory patiently() {
    return await().atMost(ChildProcess.TIMEOUT).pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50)).pollInSameThread().ignoreExceptions();
  }
}
