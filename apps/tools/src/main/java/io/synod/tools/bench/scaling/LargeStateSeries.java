package io.synod.tools.bench.scaling;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.storage.SnapshotInfo;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Measures the key-value service with a large state: how a snapshot, and a new member that copies
 * the state, affect clients. For one thread; blocks.
 */
final class LargeStateSeries {
  private static final int VALUE = 4_096;
  private static final long LARGEST = 1L << 30;
  /** The state is this part of the heap, which has three replicas of it and other data. */
  private static final int PART_OF_HEAP = 8;
  private static final int LOADING = 512;
  private static final int OUTSTANDING = 64;
  private static final int SNAPSHOT_ATTEMPTS = 120;
  private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final Path directory;
  private final int seconds;
  private final Progress progress;
  private final ScheduledExecutorService later;
  private final int keys =
      (int) (Math.min(LARGEST, Runtime.getRuntime().maxMemory() / PART_OF_HEAP) / VALUE);
  private final AtomicInteger next = new AtomicInteger();

  LargeStateSeries(
      Path directory, int seconds, Progress progress, ScheduledExecutorService later) {
    this.directory = directory;
    this.seconds = seconds;
    this.progress = progress;
    this.later = later;
  }

  Series run() throws IOException, InterruptedException {
    long megabytes = (long) keys * VALUE >> 20;
    Series series = new Series("With " + megabytes + " MB of data", "meanwhile",
        LoadSeries.P99, LoadSeries.THROUGHPUT, "longest gap ms", "took s");
    try (LocalCluster cluster = new LocalCluster("scaling", 3, 1,
        Files.createTempDirectory(directory, "state"),
        Map.of("synod.replication.max-data", "2G"), KeyValueMachine::new, new SynodStarter())) {
      cluster.start();
      Node leader = cluster.node(cluster.awaitLeader());
      fill(leader);
      // The first row must not include the snapshots that the filling has caused.
      IntStream.range(0, 3).forEach(i -> snapshot(cluster.node(i), SNAPSHOT_ATTEMPTS).join());
      ClosedLoop load = new ClosedLoop(command -> set(leader), OUTSTANDING, VALUE, later);
      load.begin();
      add(series, "nothing else", load.measure(TimeUnit.SECONDS.toMillis(seconds)));
      progress.show("a snapshot of " + megabytes + " MB");
      CompletableFuture<SnapshotInfo> taken = snapshot(leader, SNAPSHOT_ATTEMPTS);
      add(series, "snapshot", load.measure(MAX_MILLIS, taken));
      taken.join();
      progress.show("a member that joins and fetches " + megabytes + " MB");
      cluster.start(3);
      CompletableFuture<ChangeOutcome> joined = leader.membership()
          .change(new Change.Add(cluster.seat(3)), step -> {}).toCompletableFuture();
      add(series, "new member", load.measure(MAX_MILLIS, joined));
      if (!(joined.join() instanceof ChangeOutcome.Active)) {
        throw CommandFailedException.failed("the new member did not join: " + joined.join());
      }
      add(series, "nothing again", load.measure(TimeUnit.SECONDS.toMillis(seconds)));
      load.end();
    }
    return series;
  }

  /** A node refuses the request while it writes another snapshot. */
  private static CompletableFuture<SnapshotInfo> snapshot(Node node, int attempts) {
    CompletableFuture<SnapshotInfo> taken = node.snapshot().toCompletableFuture();
    return attempts == 1 ? taken : taken.exceptionallyComposeAsync(
        refused -> snapshot(node, attempts - 1),
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  private void fill(Node leader) throws InterruptedException {
    CompletableFuture<Void> full = new CompletableFuture<>();
    ClosedLoop load = new ClosedLoop(command -> {
      if (next.get() >= keys) {
        full.complete(null);
      }
      return set(leader);
    }, LOADING, VALUE, later);
    progress.show("writing " + keys + " keys");
    load.begin();
    load.measure(MAX_MILLIS, full);
    load.end();
  }

  private CompletionStage<Outcome> set(Node leader) {
    byte[] key = Integer.toString(next.getAndIncrement() % keys).getBytes(
        StandardCharsets.US_ASCII);
    return leader.submit(KvCodec.encode(Operation.SET, key, new byte[VALUE]));
  }

  private static void add(Series series, String what, ClosedLoop.Stretch measured) {
    series.add(what, measured.micros(99), measured.throughput(),
        measured.longestGapNanos() / 1e6, measured.seconds());
  }
}
