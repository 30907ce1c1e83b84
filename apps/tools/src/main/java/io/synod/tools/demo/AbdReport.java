package io.synod.tools.demo;

import static io.synod.tools.report.Numbers.whole;

import io.synod.api.abd.AbdStatistics;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.Verdict;
import java.io.PrintWriter;
import java.util.List;

/** The results of a demo of atomic registers. */
record AbdReport(DemoPlan plan, ClientStatistics statistics, AbdStatistics abdStatistics,
    Verdict verdict, Run run)
    implements DemoOutcome {
  /**
   * The results besides the statistics.
   *
   * @param drained whether all requests were answered at the end
   * @param agree whether all nodes returned the same value for every register at the end
   * @param stallMillis the longest time without any answer while a node was down
   */
  record Run(boolean drained, boolean agree, long stallMillis, double seconds) {}

  @Override
  public boolean well() {
    return statistics.writes() > 0 && statistics.reads() > 0 && run.drained && run.agree
        && verdict.linearizable();
  }

  @Override
  public List<Operation> history() {
    return List.copyOf(statistics.history());
  }

  private long throughput() {
    return Math.round((statistics.reads() + statistics.writes()) / run.seconds);
  }

  @Override
  public void printTable(PrintWriter out) {
    Table table = new Table("check", "result", "meaning");
    table.row("linearizable", DemoOutcome.word(verdict), statistics.history().size()
        + " operations on " + AbdLoad.REGISTERS + " registers: all of them");
    table.row("nodes agree", run.agree ? "yes" : "NO",
        "each register read at each node at the end");
    table.row("answered", run.drained ? "all" : "NOT ALL", "requests that were open at the end");
    table.row("written", whole(statistics.writes()), "acknowledged writes, two round trips each");
    table.row("read", whole(statistics.reads()), "reads, one or two round trips each");
    table.row("unknown outcome", whole(statistics.indeterminateCount()),
        "writes in progress at a killed node: this is allowed");
    table.row("propagated", whole(abdStatistics.propagations()),
        "reads that wrote the value back to a quorum");
    table.row("spared: agreed", whole(abdStatistics.agreed()),
        "reads that did not: a write quorum had the same value");
    table.row("spared: announced", whole(abdStatistics.announced()),
        "reads that did not: a replica knew that a write quorum has it");
    table.row("worst stall ms", run.stallMillis,
        "longest time without any answer while a node was down");
    table.row("operations/s", whole(throughput()), "reads and writes together");
    table.row("p50 µs", statistics.micros(50), "median time to an answer");
    table.row("p99 µs", statistics.micros(99), "99 of 100 operations were faster");
    table.print(out);
    if (!verdict.linearizable()) {
      out.println(verdict);
    }
    out.flush();
  }

  /**
   * Has the fields of every demo. Writes replace each other, so lost and duplicated ones cannot be
   * counted: they show as a history that is not linearizable. There is no leader, and the members
   * never change.
   */
  @Override
  public JsonLine json() {
    return new JsonLine()
        .put("acknowledged", statistics.writes())
        .put("lost", null)
        .put("duplicated", null)
        .put("linearizable", verdict.linearizable())
        .put("replicasAgree", run.agree)
        .put("failoverMillis", null)
        .put("reconfigurationMillis", null)
        .put("operationsCheckedForLinearizability", statistics.history().size())
        .put("nodesAgree", run.agree)
        .put("answered", run.drained)
        .put("written", statistics.writes())
        .put("read", statistics.reads())
        .put("indeterminate", statistics.indeterminateCount())
        .put("propagations", abdStatistics.propagations())
        .put("sparedAgreed", abdStatistics.agreed())
        .put("sparedAnnounced", abdStatistics.announced())
        .put("worstStallMillis", run.stallMillis)
        .put("throughput", throughput())
        .put("p50Micros", statistics.micros(50))
        .put("p99Micros", statistics.micros(99))
        .put("variant", plan.variant().name())
        .put("nodes", plan.nodes());
  }
}
