package io.synod.tools.demo;

import static io.synod.tools.report.Numbers.whole;

import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * What clients have observed, compared with the state of all replicas.
 *
 * @param seconds how long the clients have worked
 */
record CheckedRun(DemoPlan plan, ClientStatistics statistics, AcknowledgedWritesCheck check,
    List<Operation> history, Verdict verdict, double seconds) {
  /** Checks the history; the final state of the replicas must fit it too. */
  static CheckedRun of(
      DemoPlan plan, ClientStatistics statistics, AcknowledgedWritesCheck check, double seconds) {
    List<Operation> history = new ArrayList<>(statistics.history());
    long now = System.nanoTime();
    for (int i = 0; i < plan.ledgers() * DemoLoad.COUNTERS && check.state() != null; i++) {
      if (i % DemoLoad.COUNTERS < DemoLoad.RECORDED_COUNTERS) {
        history.add(Operation.read(-1, RecordedClient.key(i), check.state().value(i), now, now));
      }
    }
    Verdict verdict = new LinearizabilityChecker(ValueModel.counter()).check(history);
    return new CheckedRun(plan, statistics, check, history, verdict, seconds);
  }

  boolean well() {
    return statistics.increments() > 0 && check.lost() == 0 && check.duplicated() == 0
        && check.agree() && verdict.linearizable();
  }

  private long throughput() {
    return Math.round((statistics.increments() + statistics.reads()) / seconds);
  }

  void addChecks(Table table) {
    table.row("acknowledged", whole(statistics.increments()), "increments that a client got an"
        + " answer for");
    table.row("lost", whole(check.lost()), "acknowledged increments that some replica does not"
        + " have");
    table.row("duplicated", whole(check.duplicated()), "increments that took effect twice");
    table.row("linearizable", DemoOutcome.word(verdict), history.size()
        + " operations: everything on " + plan.ledgers() * DemoLoad.RECORDED_COUNTERS
        + " counters of their own, by " + DemoLoad.recorded(plan.clients()) + " clients");
    table.row("replicas agree", check.agree() ? "yes" : "NO", check.silent().isEmpty()
        ? "state of all " + (plan.groups() > 0 ? "copies" : plan.nodes() + " members") + " compared"
        : "no state from " + String.join(", ", check.silent()));
    table.row("unknown outcome", whole(statistics.indeterminateCount()),
        "increments that may have taken effect: this is allowed");
    table.row("refused", whole(statistics.refusedCount()), "requests that did not take effect");
    if (plan.groups() == 0) {
      table.row("failover ms", statistics.failoverMillis(),
          "from the kill to the first answer to an increment submitted after it");
    }
  }

  void addSpeed(Table table) {
    table.row("operations/s", whole(throughput()), "increments and reads together");
    table.row("p50 µs", statistics.micros(50), "median time to an answer");
    table.row("p99 µs", statistics.micros(99), "99 of 100 operations were faster");
  }

  JsonLine json() {
    return new JsonLine()
        .put("acknowledged", statistics.increments())
        .put("lost", check.lost())
        .put("duplicated", check.duplicated())
        .put("linearizable", verdict.linearizable())
        .put("replicasAgree", check.agree())
        .put("failoverMillis", statistics.failoverMillis())
        .put("throughput", throughput())
        .put("p50Micros", statistics.micros(50))
        .put("p99Micros", statistics.micros(99))
        .put("indeterminate", statistics.indeterminateCount())
        .put("refused", statistics.refusedCount())
        .put("operationsCheckedForLinearizability", history.size())
        .put("variant", plan.variant().name())
        .put("nodes", plan.nodes());
  }
}
