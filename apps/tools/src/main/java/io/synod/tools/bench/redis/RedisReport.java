package io.synod.tools.bench.redis;

import io.synod.server.cli.Table;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The commands a second of each system, in each round. */
public record RedisReport(BenchPlan plan, Map<String, List<Double>> rounds) {
  public void print(PrintWriter out) {
    Table table = new Table("system", "clients", "payload", "SET/s");
    rounds.keySet().forEach(system -> table.row(
        system, plan.outstanding().get(0), plan.payload(), Numbers.whole(median(system))));
    table.print(out);
    if (rounds.containsKey(RedisBench.REDIS)) {
      out.println(Numbers.hundredths(median(plan.system()) / median(RedisBench.REDIS))
          + " times the throughput of Redis");
    }
  }

  /** One JSON object for each system. */
  public List<Map<String, Object>> fields() {
    return rounds.keySet().stream().<Map<String, Object>>map(system -> new TreeMap<>(Map.of(
        "system", system, "durable", plan.durable(), "outstanding", plan.outstanding().get(0),
        "payload", plan.payload(), "throughput", Math.round(median(system)),
        "rounds", rounds.get(system)))).toList();
  }

  private double median(String system) {
    return Numbers.median(rounds.get(system));
  }
}
