package io.synod.tools.load;

import com.sun.management.OperatingSystemMXBean;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.cluster.Wait;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Generates load: keeps a number of commands outstanding, and sends the next command when an answer
 * arrives, on the thread that delivers the answer. Its methods are for one thread, and block.
 */
public final class ClosedLoop implements AutoCloseable {
  private static final long MAX_MICROS = TimeUnit.MINUTES.toMicros(10);
  private static final int THREE_DIGITS = 3;
  private static final double NANOS_PER_MICRO = 1_000;
  private static final long MAX_WARM_UP_MILLIS = 60_000;
  private static final long STEP_MILLIS = 2_000;
  private static final long GLANCE_MILLIS = 500;
  private static final int MAX_TRIAL_SECONDS = 60;
  private static final int LEVEL_STEPS = 3;
  private static final double LITTLE = 0.1;

  private final Function<byte[], ? extends CompletionStage<?>> sender;
  private final int outstanding;
  private final byte[] command;
  /** Sends the commands that follow a failure or a pause. Its thread starts when it is needed. */
  private final ScheduledExecutorService later =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "bench-retries");
        daemon.setDaemon(true);
        return daemon;
      });
  private final Recorder nanos =
      new Recorder(TimeUnit.MICROSECONDS.toNanos(MAX_MICROS), THREE_DIGITS);
  private final LongAdder failed = new LongAdder();
  private final LongestGap longestGap = new LongestGap();
  private final CountDownLatch ended;
  private volatile boolean ending;
  /** Commands wait for it. */
  private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
  private long thinkNanos;

  /**
   * The results of a measurement.
   *
   * @param longestGapNanos the longest time between two answers, if a part of it is in the
   *     measurement
   */
  public record Stretch(
      double seconds, long cpuNanos, Histogram nanos, long failed, long longestGapNanos) {
    /** Both as one measurement. */
    public Stretch plus(Stretch other) {
      Histogram both = nanos.copy();
      both.add(other.nanos);
      return new Stretch(seconds + other.seconds, cpuNanos + other.cpuNanos, both,
          failed + other.failed, Math.max(longestGapNanos, other.longestGapNanos));
    }

    /** Commands applied per second. */
    public double throughput() {
      return nanos.getTotalCount() / seconds;
    }

    /** The latency that this percentage of the commands did not exceed. */
    public double micros(double percentile) {
      return nanos.getValueAtPercentile(percentile) / NANOS_PER_MICRO;
    }

    public double longestGapMillis() {
      return longestGapNanos / 1e6;
    }

    /** Processor time of the whole process per command. */
    public double cpuMicrosPerCommand() {
      return cpuNanos / NANOS_PER_MICRO / Math.max(1, nanos.getTotalCount());
    }
  }

  /**
   * Sends nothing yet.
   *
   * @param sender sends a command or query; any outcome except success counts as a failure
   * @param payload bytes of a command
   */
  public ClosedLoop(
      Function<byte[], ? extends CompletionStage<?>> sender, int outstanding, int payload) {
    this.sender = sender;
    this.outstanding = outstanding;
    this.command = new byte[payload];
    this.ended = new CountDownLatch(outstanding);
  }

  /** Sends commands to these nodes in turn. */
  public static Function<byte[], CompletionStage<Outcome>> inTurn(List<Node> nodes) {
    List<Node> targets = List.copyOf(nodes);
    AtomicInteger turn = new AtomicInteger();
    return command -> targets.get(Math.floorMod(turn.getAndIncrement(), targets.size()))
        .submit(command);
  }

  /** Each caller pauses before its next command, for a random time with this mean. */
  public ClosedLoop thinking(Duration mean) {
    thinkNanos = mean.toNanos();
    return this;
  }

  /** How long to warm up at most for measurements of that total. A quick run hardly waits. */
  public static long warmUpFor(long millis) {
    return Math.min(MAX_WARM_UP_MILLIS, 2 * millis * millis / 1_000);
  }

  /** The usual steps: begins, warms up for at most that time, measures, and ends. */
  public Stretch run(long warmUpMillis, long millis) throws InterruptedException {
    try (ClosedLoop load = begin()) {
      return load.warmUp(warmUpMillis).sample(millis);
    }
  }

  /**
   * Goes on until the throughput is level, or this time has passed. It is level if it has not risen
   * in several steps, in which the JVM has compiled little.
   */
  public ClosedLoop warmUp(long mostMillis) throws InterruptedException {
    long end = millis() + mostMillis;
    double best = 0;
    for (int level = 0; level < LEVEL_STEPS && millis() < end;) {
      BooleanSupplier compiler = watchCompiler();
      double throughput = measure(Math.min(end - millis(), STEP_MILLIS)).throughput();
      boolean compiles = compiler.getAsBoolean();
      level = compiles || throughput > best * (1 + LITTLE) ? 0 : level + 1;
      best = Math.max(best, throughput);
      if (compiles) {
        yieldToCompiler(end - STEP_MILLIS);
      }
    }
    return this;
  }

  /**
   * Holds new commands back while the JVM compiles. Beside many busy threads, its compiler gets
   * only a tenth of the processor time, and would need minutes.
   */
  private void yieldToCompiler(long endMillis) throws InterruptedException {
    Runnable resume = hold();
    try {
      for (boolean busy = true; busy && millis() + GLANCE_MILLIS < endMillis;) {
        BooleanSupplier compiler = watchCompiler();
        Wait.pause(GLANCE_MILLIS);
        busy = compiler.getAsBoolean();
      }
    } finally {
      resume.run();
    }
  }

  /** Sends no new commands until the result is run. */
  Runnable hold() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    gate = closed;
    return () -> closed.complete(null);
  }

  /** Says whether the JVM has compiled for more than a little of the time since this call. */
  private static BooleanSupplier watchCompiler() {
    long from = millis();
    long before = compiledMillis();
    return () -> compiledMillis() - before > LITTLE * (millis() - from);
  }

  private static long compiledMillis() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler == null ? 0 : compiler.getTotalCompilationTime();
  }

  private static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Sends the first commands. The caller measures each step, and closes this load. */
  public ClosedLoop begin() {
    for (int i = 0; i < outstanding; i++) {
      new Slot().next();
    }
    return this;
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

  /** Measures for this time, at whose beginning another thread causes the event. */
  public Stretch measureWith(Runnable event, long millis) throws InterruptedException {
    CompletableFuture<Void> caused = CompletableFuture.runAsync(event, later);
    Stretch measured = measure(millis);
    caused.join();
    return measured;
  }

  /** Measures until {@code until} completes, or until this time has passed. */
  public Stretch measure(long mostMillis, CompletableFuture<?> until) throws InterruptedException {
    longestGap.next();
    nanos.getIntervalHistogram();
    long failedBefore = failed.sum();
    long cpuBefore = cpuNanos();
    long from = System.nanoTime();
    await(mostMillis, until);
    if (ended.getCount() == 0) {
      throw new IllegalStateException("the load ended unexpectedly");
    }
    Histogram measured = nanos.getIntervalHistogram();
    double seconds = (System.nanoTime() - from) / 1e9;
    return new Stretch(
        seconds, cpuNanos() - cpuBefore, measured, failed.sum() - failedBefore, longestGap.next());
  }

  /** Sends nothing more and waits for the last answers. */
  @Override
  public void close() {
    ending = true;
    try {
      ended.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      later.shutdownNow();
    }
  }

  /** The failures since the beginning, also those outside a measurement. */
  public long failed() {
    return failed.sum();
  }

  private static void await(long mostMillis, CompletableFuture<?> until)
      throws InterruptedException {
    try {
      until.get(mostMillis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      // The time has passed, or {@code until} has failed, which its owner reports.
    }
  }

  /** The processor time of this process so far. */
  public static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private final class Slot {
    private long sentAt;

    void next() {
      if (ending) {
        ended.countDown();
      } else if (gate.isDone()) {
        sentAt = System.nanoTime();
        sender.apply(command).thenAccept(this::answered);
      } else {
        gate.thenRun(this::next);
      }
    }

    private void answered(Object outcome) {
      if (outcome instanceof Outcome.Applied || outcome instanceof ReadOutcome.Answer) {
        long now = System.nanoTime();
        nanos.recordValue(now - sentAt);
        longestGap.answered(now);
        if (thinkNanos == 0) {
          next();
        } else {
          later.schedule(this::next,
              (long) (thinkNanos * ThreadLocalRandom.current().nextExponential()),
              TimeUnit.NANOSECONDS);
        }
      } else {
        failed.increment();
        later.schedule(this::next, 1, TimeUnit.MILLISECONDS);
      }
    }
  }
}
