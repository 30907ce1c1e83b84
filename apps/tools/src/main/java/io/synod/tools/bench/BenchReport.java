package io.synod.tools.bench;

import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Table;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/** The results of a run, as a table or as JSON. */
record BenchReport(BenchRun run) {
  void print(PrintWriter out) {
    Table table = new Table("system", "durable", "outstanding", "payload", "commands/s",
        "p50 µs", "p99 µs", "p99.9 µs", "cpu µs", "failed");
    run.results().forEach(result -> table.row(result.cells()));
    table.print(out);
    run.againstBaseline().forEach((outstanding, ratio) -> out.println(
        outstanding + " outstanding: " + ratio + " times the throughput of the baseline"));
    out.printf("one force %.1f µs, one loopback round trip %.1f µs, the simplest replication of one"
        + " command %.1f µs (medians)%n", run.limits().forceMicros(),
        run.limits().roundTripMicros(), run.limits().replicationMicros());
    run.ratio().ifPresent(ratio -> out.println(
        "the median at 1 outstanding is " + ratio + " times a force and a round trip"));
    run.recovery().ifPresent(r -> out.printf(
        "restart: %,d commands in %,d ms, %,d/s; leader killed: new answers after %,d ms%n",
        r.commands(), r.replayMillis(), r.commandsPerSecond(), r.failoverMillis()));
    out.flush();
  }

  JsonLine json() {
    JsonLine line = new JsonLine()
        .put("results", run.results().stream().map(BenchResult::fields).toList())
        .put("forceMicros", run.limits().forceMicros())
        .put("roundTripMicros", run.limits().roundTripMicros())
        .put("replicationMicros", run.limits().replicationMicros())
        .put("ratioToForceAndRoundTrip", run.ratio().orElse(null));
    if (!run.againstBaseline().isEmpty()) {
      line.put("ratioToBaseline", run.againstBaseline());
    }
    run.recovery().ifPresent(r -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("commands", r.commands());
      fields.put("replayMillis", r.replayMillis());
      fields.put("commandsPerSecond", r.commandsPerSecond());
      fields.put("failoverMillis", r.failoverMillis());
      line.put("recovery", fields);
    });
    return line;
  }
}
