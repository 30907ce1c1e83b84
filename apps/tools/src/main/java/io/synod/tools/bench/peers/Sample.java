package io.synod.tools.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The results of one process: commands per second, and microseconds per command. */
public record Sample(
    double throughput, double p50, double p99, double p999, double cpu, double stolenPercent,
    long failed) {
  static Sample of(JsonNode line) {
    return new Sample(
        line.get("throughput").asDouble(), line.get("p50Micros").asDouble(),
        line.get("p99Micros").asDouble(), line.get("p999Micros").asDouble(),
        line.get("cpuMicrosPerCommand").asDouble(), line.get("stolenPercent").asDouble(),
        line.get("failed").asLong());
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
    return samples.stream().sorted(Comparator.comparingDouble(figure))
        .skip(samples.size() / 2).mapToDouble(figure).findFirst().orElseThrow();
  }
}
