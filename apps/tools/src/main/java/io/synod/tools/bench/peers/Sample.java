package io.synod.tools.bench.peers;

import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Numbers;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The results of one process: commands per second, and microseconds per command. */
public record Sample(
    double throughput, double p50, double p99, double p999, double cpu, double stolenPercent,
    long failed) {
  static Sample of(ClosedLoop.Stretch measured, double stolenPercent) {
    return new Sample(measured.throughput(), measured.micros(50), measured.micros(99),
        measured.micros(99.9), measured.cpuMicrosPerCommand(), stolenPercent, measured.failed());
  }

  /** The median of each number. */
  static Sample median(List<Sample> samples) {
    return new Sample(
        middle(samples, Sample::throughput), middle(samples, Sample::p50),
        middle(samples, Sample::p99), middle(samples, Sample::p999),
        middle(samples, Sample::cpu), middle(samples, Sample::stolenPercent),
        samples.stream().mapToLong(Sample::failed).sum());
  }

  private static double middle(List<Sample> samples, ToDoubleFunction<Sample> figure) {
    return Numbers.median(samples.stream().map(figure::applyAsDouble).toList());
  }
}
