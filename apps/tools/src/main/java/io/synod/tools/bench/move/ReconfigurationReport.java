package io.synod.tools.bench.move;

import io.synod.server.cli.Table;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The results of moving one system, over all rounds.
 *
 * @param idleMillis how long each change without load took
 */
public record ReconfigurationReport(
    String system, BenchPlan plan, List<ReconfigurationResult> moves,
    List<Double> idleMillis, PhysicalLimits limits) {
  private double median(ToDoubleFunction<ReconfigurationResult> figure) {
    return medianOf(moves.stream().map(figure::applyAsDouble).toList());
  }

  private static double medianOf(List<Double> values) {
    return Numbers.hundredths(Numbers.interpolatedMedian(values));
  }

  private double worst(ToDoubleFunction<ReconfigurationResult> figure) {
    return Numbers.hundredths(moves.stream().mapToDouble(figure).max().orElseThrow());
  }

  /** Two round trips and two forces: the shortest possible time. */
  private double leastActiveMillis() {
    return Numbers.hundredths(2 * limits.sum() / 1_000);
  }

  public boolean measured() {
    return moves.stream().allMatch(result -> result.during().nanos().getTotalCount() > 0);
  }

  public void print(PrintWriter out) {
    out.println(system);
    Table table = new Table("new voters", "gap ms before", "with change", "after", "ratio",
        "commands/s before", "with change", "after", "dip %", "active ms", "failed");
    for (ReconfigurationResult result : moves) {
      table.row(result.to(), gap(result.before()), gap(result.during()), gap(result.after()),
          Numbers.hundredths(result.gapRatio()), rate(result.before()), rate(result.during()),
          rate(result.after()), Numbers.hundredths(result.dipPercent()),
          Numbers.hundredths(result.activeMillis()), result.failed());
    }
    table.print(out);
    out.printf("gap ratio: median %.2f, worst %.2f%n",
        median(ReconfigurationResult::gapRatio), worst(ReconfigurationResult::gapRatio));
    out.printf("throughput lower by: median %.1f %%, worst %.1f %%%n",
        median(ReconfigurationResult::dipPercent), worst(ReconfigurationResult::dipPercent));
    out.printf("active after: median %.2f ms, worst %.2f ms (two round trips of %.1f µs and two"
        + " forces of %.1f µs: %.2f ms)%n", median(ReconfigurationResult::activeMillis),
        worst(ReconfigurationResult::activeMillis), limits.roundTripMicros(), limits.forceMicros(),
        leastActiveMillis());
    out.printf("without load, active after: median %.2f ms, worst %.2f ms%n",
        medianOf(idleMillis), Collections.max(idleMillis));
    out.println();
    out.flush();
  }

  private static double gap(ClosedLoop.Stretch stretch) {
    return Numbers.hundredths(ReconfigurationResult.gapMillis(stretch));
  }

  private static String rate(ClosedLoop.Stretch stretch) {
    return Numbers.whole(stretch.throughput());
  }

  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("system", system);
    fields.put("durable", plan.durable());
    fields.put("outstanding", plan.outstanding().get(0));
    fields.put("payload", plan.payload());
    fields.put("moves", moves.stream().map(ReconfigurationResult::fields).toList());
    fields.put("gapRatioMedian", median(ReconfigurationResult::gapRatio));
    fields.put("gapRatioWorst", worst(ReconfigurationResult::gapRatio));
    fields.put("dipPercentMedian", median(ReconfigurationResult::dipPercent));
    fields.put("dipPercentWorst", worst(ReconfigurationResult::dipPercent));
    fields.put("activeMillisMedian", median(ReconfigurationResult::activeMillis));
    fields.put("activeMillisWorst", worst(ReconfigurationResult::activeMillis));
    fields.put("idleActiveMillisMedian", medianOf(idleMillis));
    fields.put("leastActiveMillis", leastActiveMillis());
    fields.put("forceMicros", limits.forceMicros());
    fields.put("roundTripMicros", limits.roundTripMicros());
    return fields;
  }
}
