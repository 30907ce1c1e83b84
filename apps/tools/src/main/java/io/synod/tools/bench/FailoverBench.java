package io.synod.tools.bench;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Samples;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** {@code bench --failover}: lets one server after the other fail under load, and repairs it. */
record FailoverBench(BenchPlan plan) {
  private static final long HEAP_BYTES = 1L << 30;
  private static final byte[] KEY = {'k'};
  /** Longer than a lease or a time-out of any variant. */
  private static final long PAUSE_MILLIS = 1_500;
  private static final int MAX_PAUSES = 40;
  private static final List<Failure> FAILURES = List.of(
      new Failure("leader killed", true, "KILL"), new Failure("member killed", false, "KILL"),
      new Failure("leader silent", true, "STOP"), new Failure("member silent", false, "STOP"));

  private record Failure(String label, boolean ofLeader, String signal) {}

  Report measure(Run run) throws IOException, InterruptedException {
    ServerCluster cluster = run.servers(plan.nodes(), 0, plan.keys(), HEAP_BYTES);
    Samples pauses = new Samples();
    for (int round = 1; round <= plan.rounds(); round++) {
      for (Failure failure : FAILURES) {
        run.show("round " + round + ": " + failure.label);
        boolean last = round == plan.rounds() && FAILURES.indexOf(failure) == FAILURES.size() - 1;
        pauses.add(failure.label, pauseMillis(cluster, failure, last));
      }
    }
    return Report.of(pauses.rows((failure, millis) -> new Row()
        .put("system", "system", plan.system())
        .put("failure", "failure", failure)
        .put("pauseMillis", "median pause ms", Numbers.median(millis))
        .show("longest ms", Collections.max(millis))
        .put("rounds", millis)));
  }

  private double pauseMillis(ServerCluster cluster, Failure failure, boolean last)
      throws IOException, InterruptedException {
    int leader = cluster.awaitLeader();
    int other = IntStream.range(0, cluster.size())
        .filter(node -> node != leader && cluster.seat(node).role().learns()).findFirst()
        .orElseThrow();
    int victim = failure.ofLeader ? leader : other;
    var setter = cluster.setter(failure.ofLeader ? other : leader);
    long nanos;
    try (ClosedLoop load = new ClosedLoop(
        value -> setter.apply(KEY, value), plan.outstanding().get(0), plan.payload()).begin()) {
      load.measure(plan.millis());
      nanos = load.measureWith(() -> cluster.signal(victim, failure.signal), PAUSE_MILLIS)
          .longestGapNanos();
      nanos = Math.max(nanos, restOfLongPause(load, nanos));
    }
    cluster.kill(List.of(victim));
    if (!last) {
      cluster.restart(victim);
    }
    return Numbers.tenths(nanos / 1e6);
  }

  /** A pause that may not have ended is measured until answers come again. */
  private static long restOfLongPause(ClosedLoop load, long nanos) throws InterruptedException {
    if (nanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS) / 2) {
      return nanos;
    }
    for (int i = 0; i < MAX_PAUSES; i++) {
      Stretch next = load.measure(PAUSE_MILLIS);
      if (next.throughput() > 0) {
        return next.longestGapNanos();
      }
    }
    throw CommandFailedException.failed("writes have not gone on after the failure; this variant"
        + " may need more --nodes to tolerate it");
  }
}
