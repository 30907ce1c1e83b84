package io.synod.tools.load;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.testkit.cluster.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Generates load: keeps a number of commands outstanding, and sends the next command when an answer
 * arrives, on the thread that delivers the answer. Its methods are for one thread, and block.
 */
public final class ClosedLoop extends Traffic {
  private static final long MAX_WARM_UP_MILLIS = 60_000;
  private static final long GLANCE_MILLIS = 500;

  private final int outstanding;
  /** Sends the commands that follow a failure or a pause. Its thread starts when it is needed. */
  private final ScheduledExecutorService later =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "bench-retries");
        daemon.setDaemon(true);
        return daemon;
      });
  /** Commands wait for it. */
  private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
  private Duration think = Duration.ZERO;

  /**
   * Sends nothing yet.
   *
   * @param sender sends a command or query; any outcome except success counts as a failure
   * @param payload bytes of a command
   */
  public ClosedLoop(
      Function<byte[], ? extends CompletionStage<?>> sender, int outstanding, int payload) {
    super(sender, outstanding, payload);
    this.outstanding = outstanding;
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
    think = mean;
    return this;
  }

  /** How long to warm up at most for measurements of that total. A quick run hardly waits. */
  public static long warmUpFor(long millis) {
    return Math.min(MAX_WARM_UP_MILLIS, 2 * millis * millis / 1_000);
  }

  /** The usual steps: begins, warms up for at most that time, measures, and ends. */
  public Stretch run(long warmUpMillis, long millis) throws InterruptedException {
    try (ClosedLoop load = begin()) {
      load.warmUp(warmUpMillis);
      return load.sample(millis);
    }
  }

  /** Goes on until the throughput is level, or this time has passed. */
  public WarmUp warmUp(long mostMillis) throws InterruptedException {
    return WarmUp.of(this, Plateau.ofNewJvm(), mostMillis, step -> {});
  }

  /**
   * Holds new commands back while the JVM compiles. Beside many busy threads, its compiler gets
   * only a tenth of the processor time, and would need minutes.
   */
  @Override
  void yieldToCompiler(long mostMillis) throws InterruptedException {
    Runnable resume = hold();
    try {
      boolean busy = true;
      for (long left = mostMillis; busy && left > GLANCE_MILLIS; left -= GLANCE_MILLIS) {
        long before = ProcessWork.compiledMillis();
        Wait.pause(GLANCE_MILLIS);
        busy = ProcessWork.compiledMillis() - before > Plateau.MAX_COMPILING * GLANCE_MILLIS;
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

  @Override
  public ClosedLoop begin() {
    for (int i = 0; i < outstanding; i++) {
      new Slot().next();
    }
    return this;
  }

  /** Measures for this time, at whose beginning another thread causes the event. */
  public Stretch measureWith(Runnable event, long millis) throws InterruptedException {
    CompletableFuture<Void> caused = CompletableFuture.runAsync(event, later);
    Stretch measured = measure(millis);
    caused.join();
    return measured;
  }

  @Override
  void checkRunning() {
    if (!hasCallers()) {
      throw new IllegalStateException("the load ended unexpectedly");
    }
  }

  @Override
  public void close() {
    super.close();
    later.shutdownNow();
  }

  private final class Slot {
    private long sentAt;

    void next() {
      if (isEnding()) {
        callerEnded();
      } else if (gate.isDone()) {
        sentAt = System.nanoTime();
        send().thenAccept(this::answered);
      } else {
        gate.thenRun(this::next);
      }
    }

    private void answered(Object outcome) {
      long pause = pauseNanos(count(outcome, sentAt, System.nanoTime()), think);
      if (pause == 0) {
        next();
      } else {
        later.schedule(this::next, pause, TimeUnit.NANOSECONDS);
      }
    }
  }
}
