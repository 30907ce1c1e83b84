package io.synod.tools.demo;

import static io.synod.tools.report.Numbers.whole;

import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.testkit.linearizability.Operation;
import java.io.PrintWriter;
import java.util.List;

/**
 * The results of a demo with a witness.
 *
 * @param stallMillis the longest time without any answer, from the kill until the node votes again
 */
record WitnessReport(CheckedRun run, List<Phase> phases, long stallMillis) implements DemoOutcome {
  /** What happened in a part of the demo. */
  record Phase(String name, long commands, long requests) {}

  @Override
  public boolean well() {
    return run.well() && run.statistics().failoverMillis() != null;
  }

  @Override
  public List<Operation> history() {
    return run.history();
  }

  @Override
  public void printTable(PrintWriter out) {
    Table requests = new Table("", "increments", "requests to the witness");
    phases.forEach(phase -> requests.row(phase.name(), whole(phase.commands()),
        whole(phase.requests())));
    requests.print(out);
    out.println();
    Table table = new Table("check", "result", "meaning");
    run.addChecks(table);
    table.row("worst stall ms", stallMillis,
        "longest time without any answer, from the kill until that node votes again");
    run.addSpeed(table);
    table.print(out);
    if (!run.verdict().linearizable()) {
      out.println(run.verdict());
    }
    out.flush();
  }

  @Override
  public JsonLine json() {
    return run.json()
        .put("reconfigurationMillis", null) // this demo replaces no member
        .put("worstStallMillis", stallMillis)
        .put("phases", phases);
  }
}
