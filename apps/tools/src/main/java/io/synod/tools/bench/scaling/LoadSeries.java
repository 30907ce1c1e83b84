package io.synod.tools.bench.scaling;

import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.server.cli.Progress;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.CountingMachine;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures commands submitted at the leader's node while one parameter changes. For one thread;
 * blocks.
 */
final class LoadSeries {
  static final String THROUGHPUT = "commands/s";
  static final String P99 = "p99 µs";
  static final String CPU = "cpu µs per command";
  static final double MB = 1 << 20;

  private static final int PAYLOAD = 128;
  private static final int MAX_OUTSTANDING = 1_024;
  private static final int FEWEST_OUTSTANDING = 16;
  private static final int FEWEST_NODES = 3;
  private static final int MAX_NODES = 9;
  private static final int SMALLEST = 16;
  private static final int LARGEST = 1 << 20;
  private static final int STEP = 4;
  private static final int PARTS = 20;

  private final Path directory;
  private final int seconds;
  private final Progress progress;
  private final ScheduledExecutorService later;

  LoadSeries(Path directory, int seconds, Progress progress, ScheduledExecutorService later) {
    this.directory = directory;
    this.seconds = seconds;
    this.progress = progress;
    this.later = later;
  }

  /** Commands from 16 bytes to the largest size that is allowed by default. */
  Series sizes() throws IOException, InterruptedException {
    Series series = new Series("Size of a command", "bytes", "MB/s", P99, THROUGHPUT, CPU);
    try (LocalCluster cluster = cluster(FEWEST_NODES)) {
      for (int size = SMALLEST; size <= LARGEST; size *= STEP) {
        progress.show("commands of " + size + " bytes");
        // 1 MB outstanding, but enough commands to fill a batch.
        int outstanding =
            Math.max(FEWEST_OUTSTANDING, Math.min(MAX_OUTSTANDING, LARGEST / size));
        ClosedLoop.Stretch measured = measure(cluster, outstanding, size);
        series.add("" + size, measured.throughput() * size / MB, measured.micros(99),
            measured.throughput(), measured.cpuMicrosPerCommand());
      }
    }
    return series;
  }

  /** Three to nine nodes, all in this process, so that they share its processors. */
  Series nodes() throws IOException, InterruptedException {
    Series series = new Series("Number of nodes", "nodes", THROUGHPUT, "p50 µs of one command",
        P99, CPU, "cpu µs per command and node");
    for (int nodes = FEWEST_NODES; nodes <= MAX_NODES; nodes += 2) {
      progress.show(nodes + " nodes");
      try (LocalCluster cluster = cluster(nodes)) {
        ClosedLoop.Stretch many = measure(cluster, MAX_OUTSTANDING, PAYLOAD);
        ClosedLoop.Stretch one = measure(cluster, 1, PAYLOAD);
        series.add("" + nodes, many.throughput(),
            one.micros(50), many.micros(99), many.cpuMicrosPerCommand(),
            many.cpuMicrosPerCommand() / nodes);
      }
    }
    return series;
  }

  /**
   * The same load for a long time, with snapshots, to show that neither memory nor disk use grows.
   */
  Series time(int minutes) throws IOException, InterruptedException {
    Series series = new Series("Time under load", "s", THROUGHPUT, "heap MB after collection",
        P99, "disk MB");
    long millis = TimeUnit.MINUTES.toMillis(minutes) / PARTS;
    try (LocalCluster cluster = cluster(FEWEST_NODES)) {
      ClosedLoop load = load(cluster, MAX_OUTSTANDING, PAYLOAD);
      load.measure(TimeUnit.SECONDS.toMillis(seconds));
      for (int part = 1; part <= PARTS; part++) {
        progress.show("under load: part " + part + " of " + PARTS);
        ClosedLoop.Stretch measured = load.measure(millis);
        series.add("" + part * millis / 1_000, measured.throughput(), heapAfterCollection() / MB,
            measured.micros(99),
            new ProcessResources(directory, Optional::empty).dataBytes().orElse(0) / MB);
      }
      load.end();
    }
    return series;
  }

  private LocalCluster cluster(int nodes) throws IOException {
    LocalCluster cluster = new LocalCluster("scaling", nodes, 0,
        Files.createTempDirectory(directory, "nodes"), Map.of(), CountingMachine::new,
        new SynodStarter());
    cluster.start();
    return cluster;
  }

  private ClosedLoop load(LocalCluster cluster, int outstanding, int bytes)
      throws InterruptedException {
    ClosedLoop load = new ClosedLoop(
        cluster.node(cluster.awaitLeader())::submit, outstanding, bytes, later);
    load.begin();
    return load;
  }

  private ClosedLoop.Stretch measure(LocalCluster cluster, int outstanding, int bytes)
      throws InterruptedException {
    ClosedLoop load = load(cluster, outstanding, bytes);
    load.measure(TimeUnit.SECONDS.toMillis(seconds) / 2);
    ClosedLoop.Stretch measured = load.measure(TimeUnit.SECONDS.toMillis(seconds));
    load.end();
    return measured;
  }

  /** The memory in use after the latest collection of each part of the heap. */
  private static long heapAfterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed).sum();
  }
}
