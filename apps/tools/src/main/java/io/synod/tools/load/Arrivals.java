package io.synod.tools.load;

import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Commands arrive at random times with a fixed mean rate (a Poisson process), whatever the system
 * does. A latency begins when its command was due, so a stall counts for all that it has delayed.
 *
 * <p>The system gets only so many commands at a time, and the others wait here. One that has waited
 * for a second fails without being sent. So an overload leaves no backlog for the next load.
 */
public final class Arrivals extends ThreadedTraffic {
  /** The queues of all compared systems have room for so much. */
  static final int MAX_OUTSTANDING = 8_192;
  private static final int MAX_OUTSTANDING_BYTES = 16 << 20;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
  /** With more failures, the p99 of the answers would say nothing. */
  private static final double MAX_FAILED = 0.01;
  private static final double MIN_ANSWERED = 0.95;
  private static final int DEVIATIONS = 4;
  /** Each system gets the same arrivals. */
  private static final long SEED = 1;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final int perSecond;
  private final int outstanding;
  private final Semaphore room;
  private final LongSupplier clock;
  private final LongConsumer sleep;
  private long lastDue;

  /** Sends nothing yet. Its thread sleeps between commands, because spinning costs a processor. */
  public Arrivals(
      Function<byte[], ? extends CompletionStage<?>> sender, int perSecond, int payload) {
    this(sender, perSecond, payload, System::nanoTime, LockSupport::parkNanos);
  }

  Arrivals(Function<byte[], ? extends CompletionStage<?>> sender, int perSecond, int payload,
      LongSupplier clock, LongConsumer sleep) {
    super(sender, 1, payload);
    this.perSecond = perSecond;
    this.outstanding = Math.min(MAX_OUTSTANDING, MAX_OUTSTANDING_BYTES / payload);
    this.room = new Semaphore(outstanding);
    this.clock = clock;
    this.sleep = sleep;
  }

  @Override
  public Traffic begin() {
    lastDue = clock.getAsLong();
    return super.begin();
  }

  @Override
  void sendNext() throws InterruptedException {
    lastDue += Math.round(random.nextExponential() * 1e9 / perSecond);
    long due = lastDue;
    long late = clock.getAsLong() - due;
    while (late < 0) {
      sleep.accept(-late);
      late = clock.getAsLong() - due;
    }
    if (late > PATIENCE_NANOS) {
      countFailure();
      return;
    }
    room.acquire();
    send().whenComplete((outcome, thrown) -> {
      count(outcome, due, clock.getAsLong());
      room.release();
    });
  }

  @Override
  void awaitAnswers() throws InterruptedException {
    room.acquire(outstanding);
  }

  /** The throughput is given, so a warmer system only needs less processor time. */
  @Override
  double speed(Stretch measured) {
    return measured.nanos().getTotalCount() / Math.max(1.0, (double) measured.cpuNanos());
  }

  /** By chance, the number of arrivals deviates from its mean by about the mean's root. */
  @Override
  public boolean overloads(Stretch measured) {
    double due = perSecond * measured.seconds();
    return measured.failed() > MAX_FAILED * due
        || measured.nanos().getTotalCount() < MIN_ANSWERED * due - DEVIATIONS * Math.sqrt(due);
  }
}
