package io.synod.tools.demo;

import io.synod.testkit.linearizability.HistoryFile;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.Verdict;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.workload.HistoryCheck;
import io.synod.tools.workload.LoadMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The results of any demo: checks with their meaning. Every demo has a verdict on its history and
 * a speed, and adds its own values to {@link #checks}.
 */
final class DemoReport {
  final Row checks = new Row();
  final Observations observed;
  final LoadMeter.Interval totals;
  /** What the clients have observed, and the final reads. */
  private final List<Operation> history;
  private final Report report = new Report(checks).line("");
  private final List<String> remarks = new ArrayList<>();
  private final DemoPlan plan;

  /** For clients that have ended. */
  DemoReport(DemoPlan plan, Observations observed, LoadMeter.Interval totals) {
    this.plan = plan;
    this.observed = observed;
    this.totals = totals;
    this.history = new ArrayList<>(observed.history());
  }

  /** Unless this holds, the demo has failed. */
  void require(boolean condition) {
    report.require(condition);
  }

  /** Checks the history against each state that a replica has; at least once. Call it once. */
  List<HistoryCheck> check(ReplicaStates states) {
    states.reads().forEach(history::addAll);
    Collection<List<Operation>> ends =
        states.reads().isEmpty() ? List.of(List.of()) : states.distinct();
    return ends.stream().map(end -> HistoryCheck.of(observed.history(), List.of(), end, history))
        .toList();
  }

  /** Adds whether the history is linearizable, and whether the replicas have the same state. */
  void verdicts(List<HistoryCheck> found, ReplicaStates states, String howCompared) {
    Verdict verdict = found.get(0).verdict(); // all have checked the same history
    checks.put("linearizable", "linearizable", verdict.linearizable())
        .as(verdict instanceof Verdict.Undecided ? "undecided" : word(verdict.linearizable()))
        .note(history.size() + " operations: everything that the clients did, and the final reads")
        .put("operationsCheckedForLinearizability", history.size())
        .put("replicasAgree", "replicas agree", states.agree()).as(word(states.agree()))
        .note(states.silent().isEmpty() ? howCompared
            : "no state from " + String.join(", ", states.silent()));
    require(verdict.linearizable() && states.agree());
    if (!verdict.linearizable()) {
      remark(verdict.toString());
    }
  }

  /** For {@code history check}, in which a counter begins with 0 instead of being absent. */
  void writeHistory(Path file) throws IOException {
    boolean counters = !plan.variant().keepsRegisters();
    HistoryFile.write(file, history.stream().map(one ->
        counters && one.kind() == Operation.Kind.READ && one.result() == null
            ? Operation.read(one.client(), one.key(), 0L, one.invoked(), one.returned()) : one)
        .toList());
  }

  private static String word(boolean passed) {
    return passed ? "yes" : "NO";
  }

  void worstStall(long millis, String when) {
    checks.put("worstStallMillis", "worst stall ms", millis)
        .note("longest time without any answer " + when);
  }

  /** Adds a table above the checks. */
  void phases(List<Row> rows) {
    report.put("phases", rows).table(rows).line("");
  }

  /** Adds a line below the checks. */
  void remark(String line) {
    remarks.add(line);
  }

  /** Adds what ends every report. Call it once. */
  Report finish() {
    checks.put("throughput", "operations/s", Math.round(totals.done() / observed.seconds()))
        .note("of clients that send one at a time, and pause; 'synod bench' measures speed")
        .put("p50Micros", "p50 µs", Math.round(totals.median() * 1_000))
        .note("median time to an answer")
        .put("p99Micros", "p99 µs", Math.round(totals.p99() * 1_000))
        .note("99 of 100 operations were faster")
        .put("variant", plan.variant().name())
        .put("nodes", plan.nodes());
    report.list(checks, "check", "result", "meaning");
    remarks.forEach(report::line);
    return report;
  }
}
