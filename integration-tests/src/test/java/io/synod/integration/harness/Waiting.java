package io.synod.integration.harness;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Awaitility for questions to nodes, which may fail while these start or change their leader. */
public final class Waiting {
  private static final Duration REPEATING = Duration.ofMinutes(3);

  private Waiting() {}

  /** Waits until the assertion holds and throws nothing. */
  public static void eventually(ThrowingRunnable assertion) {
    patiently().untilAsserted(assertion);
  }

  /** The same beside other clusters or clients, which it disturbs less by asking less often. */
  public static void eventuallyInParallel(ThrowingRunnable assertion) {
    patiently().pollInterval(Duration.ofMillis(100)).untilAsserted(assertion);
  }

  /**
   * Repeats the step until its result is final, and returns that result. The first attempt may take
   * any time. An exception ends the attempts.
   */
  public static <T> T until(Supplier<T> step, Predicate<T> isFinal) {
    T first = step.get();
    return isFinal.test(first) ? first
        : await().atMost(REPEATING).pollInSameThread().until(step::get, isFinal);
  }

  private static ConditionFactory patiently() {
    return await().atMost(ChildProcess.TIMEOUT).pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50)).pollInSameThread().ignoreExceptions();
  }
}
