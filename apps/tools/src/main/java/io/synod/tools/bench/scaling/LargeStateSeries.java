package io.synod.tools.bench.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.OperatingSystemMXBean;
import io.synod.api.membership.Change;
import io.synod.api.replication.Outcome;
import io.synod.tools.cluster.ServerCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Measures the key-value service with a large state: how a snapshot, and a new member that copies
 * the state, affect clients. Each node has its own process. For one thread; blocks.
 */
final class LargeStateSeries {
  private static final int VALUE = 4_096;
  private static final long LARGEST = 1L << 30;
  /** The state is this part of the heap of a server. */
  private static final int PART_OF_HEAP = 4;
  /** Each of the four servers may use this part of the machine's memory. */
  private static final int PART_OF_MEMORY = 5;
  private static final int LOADING = 512;
  private static final int OUTSTANDING = 64;
  private static final int SNAPSHOT_ATTEMPTS = 120;
  private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final Run run;
  private final long millis;
  private final long heapBytes = Math.min(LARGEST * PART_OF_HEAP, ManagementFactory
      .getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() / PART_OF_MEMORY);
  private final int keys = (int) (heapBytes / PART_OF_HEAP / VALUE);
  private final AtomicInteger next = new AtomicInteger();

  LargeStateSeries(Run run, long millis) {
    this.run = run;
    this.millis = millis;
  }

  Series measure() throws IOException, InterruptedException {
    long megabytes = (long) keys * VALUE >> 20;
    ServerCluster cluster =
        run.servers(3, 1, Map.of("synod.replication.max-data", "2G"), heapBytes);
    int leader = cluster.awaitLeader();
    var setter = cluster.setter(leader);
    Function<byte[], CompletionStage<Outcome>> set = value -> setter.apply(nextKey(), value);
    fill(set);
    // The first row must not include the snapshots that the filling has caused.
    IntStream.range(0, 3).forEach(i -> snapshot(cluster, i, SNAPSHOT_ATTEMPTS).join());
    List<Row> rows = new ArrayList<>();
    try (ClosedLoop load = new ClosedLoop(set, OUTSTANDING, VALUE).begin()) {
      rows.add(row("nothing else", load.measure(millis)));
      run.show("a snapshot of " + megabytes + " MB");
      CompletableFuture<JsonNode> taken = snapshot(cluster, leader, SNAPSHOT_ATTEMPTS);
      rows.add(row("snapshot", load.measure(MAX_MILLIS, taken)));
      taken.join();
      run.show("a member that joins and fetches " + megabytes + " MB");
      CompletableFuture<JsonNode> joined = cluster.change(leader, new Change.Add(cluster.seat(3)));
      rows.add(row("new member", load.measure(MAX_MILLIS, joined)));
      joined.join();
      rows.add(row("nothing again", load.measure(millis)));
    }
    return new Series("With " + megabytes + " MB of data", rows);
  }

  /** A node refuses the request while it writes another snapshot. */
  private static CompletableFuture<JsonNode> snapshot(
      ServerCluster cluster, int node, int attempts) {
    CompletableFuture<JsonNode> taken = cluster.snapshot(node);
    return attempts == 1 ? taken : taken.exceptionallyComposeAsync(
        refused -> snapshot(cluster, node, attempts - 1),
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  private void fill(Function<byte[], CompletionStage<Outcome>> set) throws InterruptedException {
    CompletableFuture<Void> full = new CompletableFuture<>();
    ClosedLoop load = new ClosedLoop(command -> {
      if (next.get() >= keys) {
        full.complete(null);
      }
      return set.apply(command);
    }, LOADING, VALUE);
    run.show("writing " + keys + " keys");
    try (load) {
      load.begin().measure(MAX_MILLIS, full);
    }
  }

  private byte[] nextKey() {
    return Integer.toString(next.getAndIncrement() % keys).getBytes(StandardCharsets.US_ASCII);
  }

  private static Row row(String what, Stretch measured) {
    return new Row().add("meanwhile", what).add(LoadSeries.P99, measured.micros(99))
        .add(LoadSeries.THROUGHPUT, measured.throughput())
        .add("longest gap ms", measured.longestGapMillis()).add("took s", measured.seconds());
  }
}
