package io.synod.tools.demo;

import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import io.synod.testkit.linearizability.Operation;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The results of a demo with many groups. */
record HostsReport(CheckedRun run, Emptied killed, Emptied drained) implements DemoOutcome {
  /** So many copies had to leave a host; {@code millis} is empty if not all did. */
  record Emptied(long copies, Optional<Long> millis) {}

  @Override
  public boolean well() {
    return run.well() && killed.millis().isPresent() && drained.millis().isPresent();
  }

  @Override
  public List<Operation> history() {
    return run.history();
  }

  private long slowestMillis() {
    return TimeUnit.MICROSECONDS.toMillis(run.statistics().micros(100));
  }

  @Override
  public void printTable(PrintWriter out) {
    Table table = new Table("check", "result", "meaning");
    run.addChecks(table);
    table.row("slowest ms", slowestMillis(), "the longest wait for an answer, in any group");
    table.row("replacement ms", killed.millis().orElse(null),
        "from the kill until other hosts had the " + killed.copies() + " lost copies");
    table.row("drain ms", drained.millis().orElse(null),
        "until " + drained.copies() + " copies had moved, while their groups served");
    run.addSpeed(table);
    table.print(out);
    if (!run.verdict().linearizable()) {
      out.println(run.verdict());
    }
    out.flush();
  }

  @Override
  public JsonLine json() {
    return run.json().put("groups", run.plan().groups()).put("slowestMillis", slowestMillis())
        .put("replacementMillis", killed.millis().orElse(null))
        .put("drainMillis", drained.millis().orElse(null));
  }
}
