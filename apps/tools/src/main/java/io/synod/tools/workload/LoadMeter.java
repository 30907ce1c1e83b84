package io.synod.tools.workload;

import io.synod.tools.load.LongestGap;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Counts answers and their latency. Any thread may count; one thread reads. */
public final class LoadMeter {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double P99 = 99;

  private final Recorder nanos = new Recorder(TimeUnit.MINUTES.toNanos(10), 2);
  private final AtomicLong rejected = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();

  private final AtomicLong lastDone = new AtomicLong(System.nanoTime());
  private final AtomicLong gap = new AtomicLong();
  private final LongestGap interruption = new LongestGap();

  /**
   * The answers since the last call of {@link #next}; times in milliseconds.
   *
   * @param longestGap the longest time without an answer that has ended in this interval
   */
  public record Interval(
      long done, long rejected, long unknown, double median, double p99, double max,
      double longestGap) {}

  /** Begins the measurement: before, nobody expects an answer. */
  void start() {
    lastDone.set(System.nanoTime());
  }

  /** A fault has ended: from now on, the service should accept changes. */
  public void faultEnds() {
    interruption.begin();
  }

  /** The longest time without an acknowledged change since {@link #faultEnds}. */
  public Duration interruption() {
    return Duration.ofNanos(interruption.next());
  }

  public void countChange(Answer answer, long invoked) {
    count(answer, invoked);
    if (answer instanceof Answer.Done) {
      interruption.answered(System.nanoTime());
    }
  }

  public void count(Answer answer, long invoked) {
    if (answer instanceof Answer.Done) {
      long now = System.nanoTime();
      nanos.recordValue(Math.max(0, now - invoked));
      gap.accumulateAndGet(now - lastDone.getAndSet(now), Math::max);
    } else {
      (answer instanceof Answer.Rejected ? rejected : unknown).incrementAndGet();
    }
  }

  public Interval next() {
    Histogram done = nanos.getIntervalHistogram();
    return new Interval(done.getTotalCount(), rejected.getAndSet(0), unknown.getAndSet(0),
        done.getValueAtPercentile(50) / NANOS_PER_MILLI,
        done.getValueAtPercentile(P99) / NANOS_PER_MILLI, done.getMaxValue() / NANOS_PER_MILLI,
        gap.getAndSet(0) / NANOS_PER_MILLI);
  }
}
