package io.synod.tools.bench;

import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** The results of all rounds for one system and one number of outstanding commands. */
final class BenchResult {
  private static final double NANOS_PER_MICRO = 1_000;

  private final BenchPlan plan;
  private final int outstanding;
  private final Histogram nanos = new Histogram(3);
  private final List<Double> throughputs = new ArrayList<>();
  private long cpuNanos;
  private long failed;

  BenchResult(BenchPlan plan, int outstanding) {
    this.plan = plan;
    this.outstanding = outstanding;
  }

  int outstanding() {
    return outstanding;
  }

  void add(ClosedLoop.Stretch stretch) {
    nanos.add(stretch.nanos());
    throughputs.add(stretch.throughput());
    cpuNanos += stretch.cpuNanos();
    failed += stretch.failed();
  }

  /** The throughput of the median round. */
  long throughput() {
    return Math.round(Numbers.median(throughputs));
  }

  double micros(double percentile) {
    return Numbers.tenths(nanos.getValueAtPercentile(percentile) / NANOS_PER_MICRO);
  }

  double cpuMicrosPerCommand() {
    return nanos.getTotalCount() == 0 ? 0
        : Numbers.hundredths(cpuNanos / NANOS_PER_MICRO / nanos.getTotalCount());
  }

  boolean measured() {
    return nanos.getTotalCount() > 0;
  }

  Object[] cells() {
    return new Object[] {plan.system(), plan.durable() ? "yes" : "no", outstanding,
        plan.payload(), Numbers.whole(throughput()), micros(50), micros(99), micros(99.9),
        cpuMicrosPerCommand(), failed};
  }

  Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("system", plan.system());
    fields.put("durable", plan.durable());
    fields.put("outstanding", outstanding);
    fields.put("payload", plan.payload());
    fields.put("throughput", throughput());
    fields.put("p50Micros", micros(50));
    fields.put("p99Micros", micros(99));
    fields.put("p999Micros", micros(99.9));
    fields.put("cpuMicrosPerCommand", cpuMicrosPerCommand());
    fields.put("failed", failed);
    fields.put("rounds", throughputs.stream().map(Math::round).toList());
    return fields;
  }
}
