package io.synod.tools.demo;

import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.Verdict;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of any demo: checks with their meaning. Every demo has a verdict on its history and
 * a speed, and adds its own values to {@link #checks}.
 */
final class DemoReport {
  final Row checks = new Row();
  final ClientStatistics statistics;
  /** A copy, because clients that did not end in time may still record answers. */
  final List<Operation> history = new ArrayList<>();
  private final Report report = new Report(checks).line("");
  private final List<String> remarks = new ArrayList<>();
  private final DemoPlan plan;
  private final double seconds;

  /** For clients that have ended after so many seconds. */
  DemoReport(DemoPlan plan, ClientStatistics statistics, double seconds) {
    this.plan = plan;
    this.statistics = statistics;
    this.seconds = seconds;
  }

  /** Unless this holds, the demo has failed. */
  void require(boolean condition) {
    report.require(condition);
  }

  /**
   * Checks the recorded history.
   *
   * @param finalReads the state of the replicas, which must fit the history too
   * @param scope says which operations were recorded
   */
  void checkHistory(LinearizabilityChecker checker, List<Operation> finalReads, String scope) {
    history.addAll(statistics.history());
    history.addAll(finalReads);
    Verdict verdict = checker.check(history);
    checks.put("linearizable", "linearizable", verdict.linearizable())
        .as(verdict instanceof Verdict.Undecided ? "undecided" : word(verdict.linearizable()))
        .note(history.size() + " operations: " + scope)
        .put("operationsCheckedForLinearizability", history.size());
    require(verdict.linearizable());
    if (!verdict.linearizable()) {
      remark(verdict.toString());
    }
  }

  /** Adds whether all replicas had the same state at the end. */
  void checkAgreement(boolean agree, String how) {
    checks.put("replicasAgree", "replicas agree", agree).as(word(agree)).note(how);
    require(agree);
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
    checks.put("throughput", "operations/s", Math.round(statistics.answers() / seconds))
        .note("reads and writes together")
        .put("p50Micros", "p50 µs", statistics.micros(50)).note("median time to an answer")
        .put("p99Micros", "p99 µs", statistics.micros(99)).note("99 of 100 operations were faster")
        .put("variant", plan.variant().name())
        .put("nodes", plan.nodes());
    report.list(checks, "check", "result", "meaning");
    remarks.forEach(report::line);
    return report;
  }
}
