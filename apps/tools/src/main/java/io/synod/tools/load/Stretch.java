package io.synod.tools.load;

import org.HdrHistogram.Histogram;

/**
 * The results of a measurement.
 *
 * @param longestGapNanos the longest time between two answers, if a part of it is in the
 *     measurement
 */
public record Stretch(
    double seconds, long cpuNanos, Histogram nanos, long failed, long longestGapNanos) {
  private static final double NANOS_PER_MICRO = 1_000;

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
