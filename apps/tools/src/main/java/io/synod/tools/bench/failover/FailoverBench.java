package io.synod.tools.bench.failover;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Lets one server after the other fail under load, and repairs it. For one thread; blocks. */
public record FailoverBench(BenchPlan plan, Progress progress) {
  private static final long HEAP_BYTES = 1L << 30;
  private static final byte[] KEY = {'k'};
  /** Longer than a lease or a time-out of any variant. */
  private static final long PAUSE_MILLIS = 1_500;
  private static final int MAX_PAUSES = 40;

  public FailoverReport run() throws IOException, InterruptedException {
    Map<Failure, List<Double>> millis = new EnumMap<>(Failure.class);
    ScheduledExecutorService later = ClosedLoop.retries();
    progress.show("starting " + plan.nodes() + " servers");
    try (ServerCluster cluster =
        ServerCluster.start(plan.nodes(), 0, plan.directory(), plan.keys(), HEAP_BYTES)) {
      for (int round = 1; round <= plan.rounds(); round++) {
        for (Failure failure : Failure.values()) {
          progress.show("round " + round + ": " + failure.label());
          millis.computeIfAbsent(failure, kind -> new ArrayList<>())
              .add(pauseMillis(cluster, failure, later));
        }
      }
    } finally {
      later.shutdownNow();
    }
    return new FailoverReport(plan.system(), millis);
  }

  private double pauseMillis(ServerCluster cluster, Failure failure, ScheduledExecutorService later)
      throws IOException, InterruptedException {
    int leader = cluster.awaitLeader();
    int other = IntStream.range(0, cluster.size())
        .filter(node -> node != leader && cluster.seat(node).role().learns()).findFirst()
        .orElseThrow();
    int victim = failure.ofLeader ? leader : other;
    var setter = cluster.setter(failure.ofLeader ? other : leader);
    ClosedLoop load = new ClosedLoop(
        value -> setter.apply(KEY, value), plan.outstanding().get(0), plan.payload(), later);
    load.begin();
    load.measure(TimeUnit.SECONDS.toMillis(plan.seconds()));
    CompletableFuture<Void> signalled =
        CompletableFuture.runAsync(() -> cluster.signal(victim, failure.signal), later);
    long nanos = load.measure(PAUSE_MILLIS).longestGapNanos();
    signalled.join();
    nanos = Math.max(nanos, restOfLongPause(load, nanos));
    load.end();
    cluster.kill(List.of(victim));
    cluster.restart(victim);
    return Numbers.tenths(nanos / 1e6);
  }

  /** A pause that may not have ended is measured until answers come again. */
  private static long restOfLongPause(ClosedLoop load, long nanos) throws InterruptedException {
    if (nanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS) / 2) {
      return nanos;
    }
    for (int i = 0; i < MAX_PAUSES; i++) {
      ClosedLoop.Stretch next = load.measure(PAUSE_MILLIS);
      if (next.throughput() > 0) {
        return next.longestGapNanos();
      }
    }
    throw CommandFailedException.failed("writes have not gone on after the failure; this variant"
        + " may need more --nodes to tolerate it");
  }
}
