package io.synod.tools.load;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Sends random commands, and measures their answers. A subclass decides when a command is sent, and
 * by which thread. The public methods are for one thread, and block.
 */
public abstract class Traffic implements AutoCloseable {
  private static final int THREE_DIGITS = 3;
  private static final int MAX_TRIAL_SECONDS = 60;
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Function<byte[], ? extends CompletionStage<?>> sender;
  private final int payload;
  private final Recorder nanos = new Recorder(TimeUnit.MINUTES.toNanos(10), THREE_DIGITS);
  private final LongAdder failed = new LongAdder();
  private final LongestGap longestGap = new LongestGap();
  private final CountDownLatch ended;
  private volatile boolean ending;

  /** Each of the {@code callers} sends commands until {@link #isEnding}. */
  Traffic(Function<byte[], ? extends CompletionStage<?>> sender, int callers, int payload) {
    this.ended = new CountDownLatch(callers);
    this.sender = sender;
    this.payload = payload;
  }

  /** Sends the first commands. The caller measures each step, and closes this load. */
  public abstract Traffic begin();

  /**
   * Sends nothing more, and waits up to a minute for the last answers. Interrupts no caller,
   * because that could close a channel of the system.
   */
  @Override
  public void close() {
    ending = true;
    try {
      ended.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  final boolean isEnding() {
    return ending;
  }

  final void callerEnded() {
    ended.countDown();
  }

  final boolean hasCallers() {
    return ended.getCount() > 0;
  }

  /** Throws if this load sends no more, because a measurement would blame the system. */
  abstract void checkRunning();

  /** Whether more commands came than the system could answer. Callers that wait cannot do so. */
  public boolean overloads(Stretch measured) {
    return false;
  }

  /** The figure that rises while the system warms up. */
  double speed(Stretch measured) {
    return measured.throughput();
  }

  /** A warm-up calls this while the JVM compiles. It may block for at most that time. */
  void yieldToCompiler(long mostMillis) throws InterruptedException {}

  final CompletionStage<?> send() {
    return sender.apply(Payloads.random(payload));
  }

  /** Counts an outcome, which is null after an exception. Returns whether it is a success. */
  final boolean count(Object outcome, long since, long now) {
    if (outcome instanceof Outcome.Applied || outcome instanceof ReadOutcome.Answer) {
      nanos.recordValue(now - since);
      longestGap.answered(now);
      return true;
    }
    countFailure();
    return false;
  }

  final void countFailure() {
    failed.increment();
  }

  /** How long a caller pauses after an outcome, if it thinks so long on average. */
  static long pauseNanos(boolean success, Duration think) {
    if (!success) {
      return RETRY_NANOS;
    }
    return think.isZero()
        ? 0 : (long) (think.toNanos() * ThreadLocalRandom.current().nextExponential());
  }

  /** Measures for this time, from now on. */
  public Stretch measure(long millis) throws InterruptedException {
    return measure(millis, new CompletableFuture<>());
  }

  /** Whether a measurement is so short that it only shows that the benchmark works. */
  public static boolean isTrial(long millis) {
    return millis > 0 && millis < 1_000;
  }

  /** Measures for this time. A trial goes on until it has an answer, or it would show nothing. */
  public Stretch sample(long millis) throws InterruptedException {
    Stretch all = measure(millis);
    while (isTrial(millis) && all.throughput() == 0 && all.seconds() < MAX_TRIAL_SECONDS) {
      all = all.plus(measure(millis));
    }
    return all;
  }

  /** Measures until {@code until} completes, or until this time has passed. */
  public Stretch measure(long mostMillis, CompletableFuture<?> until) throws InterruptedException {
    Supplier<Stretch> measurement = watch();
    try {
      until.get(mostMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      // The time has passed, or {@code until} has failed, which its owner reports.
    }
    checkRunning();
    return measurement.get();
  }

  /** Begins a measurement, which a call of the result ends. */
  final Supplier<Stretch> watch() {
    longestGap.next();
    nanos.getIntervalHistogram();
    long failedBefore = failed.sum();
    long cpuBefore = ProcessWork.cpuNanos();
    long from = System.nanoTime();
    return () -> {
      Histogram measured = nanos.getIntervalHistogram();
      return new Stretch((System.nanoTime() - from) / 1e9, ProcessWork.cpuNanos() - cpuBefore,
          measured, failed.sum() - failedBefore, longestGap.next());
    };
  }

  /** The failures since the beginning, also those outside a measurement. */
  public long failed() {
    return failed.sum();
  }
}
