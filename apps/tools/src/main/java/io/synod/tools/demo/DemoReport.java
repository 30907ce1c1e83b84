package io.synod.tools.demo;

import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.testkit.linearizability.Operation;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;

/** The results of a demo. {@code learner} is the node that came back without its votes, if any. */
record DemoReport(CheckedRun run, Optional<String> learner, Replacement replacement)
    implements DemoOutcome {
  @Override
  public boolean well() {
    return run.well() && replacement.active();
  }

  @Override
  public List<Operation> history() {
    return run.history();
  }

  @Override
  public void printTable(PrintWriter out) {
    ClientStatistics statistics = run.statistics();
    Table table = new Table("check", "result", "meaning");
    run.addChecks(table);
    table.row("reconfiguration ms", replacement.millis(), replacement.meaning());
    table.row("worst stall ms", replacement.worstStallMillis(statistics),
        "longest time without any answer during the replacement; "
            + replacement.stallBeforeMillis(statistics) + " in an equally long time before");
    run.addSpeed(table);
    table.print(out);
    learner.ifPresent(node -> out.println(node + " restarted without its memory: it has the state"
        + " again, but votes only after a change of members names its new store."));
    if (!run.verdict().linearizable()) {
      out.println(run.verdict());
    }
    out.flush();
  }

  @Override
  public JsonLine json() {
    return run.json()
        .put("reconfigurationMillis", replacement.millis())
        .put("worstStallMillis", replacement.worstStallMillis(run.statistics()))
        .put("stallBeforeMillis", replacement.stallBeforeMillis(run.statistics()));
  }
}
