package io.synod.tools.bench.failover;

import io.synod.server.cli.Table;
import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pauses of each kind of failure, over all rounds. */
public final class FailoverReport {
  private final String system;
  private final Map<Failure, List<Double>> millis;

  FailoverReport(String system, Map<Failure, List<Double>> millis) {
    this.system = system;
    this.millis = millis;
  }

  public void print(PrintWriter out) {
    Table table = new Table("system", "failure", "median pause ms", "longest ms");
    millis.forEach((failure, all) -> table.row(system, failure.label(),
        Numbers.whole(Numbers.median(all)), Numbers.whole(Collections.max(all))));
    table.print(out);
  }

  /** One JSON object for each kind. */
  public List<Map<String, Object>> fields() {
    return millis.entrySet().stream().<Map<String, Object>>map(each -> new TreeMap<>(Map.of(
        "system", system, "failure", each.getKey().label(),
        "pauseMillis", Numbers.median(each.getValue()), "rounds", each.getValue()))).toList();
  }
}
