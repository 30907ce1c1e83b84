package io.synod.tools.bench.scaling;

import io.synod.runtime.node.monitor.ProcessResources;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures commands submitted at the leader's node while one parameter changes. For one thread;
 * blocks.
 */
record LoadSeries(Run run, long millis) {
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

  /** Commands from 16 bytes to the largest size that is allowed by default. */
  Series sizes() throws InterruptedException {
    LocalCluster cluster = run.nodes(FEWEST_NODES).start();
    List<Row> rows = new ArrayList<>();
    for (int size = SMALLEST; size <= LARGEST; size *= STEP) {
      run.show("commands of " + size + " bytes");
      // 1 MB outstanding, but enough commands to fill a batch.
      int outstanding = Math.max(FEWEST_OUTSTANDING, Math.min(MAX_OUTSTANDING, LARGEST / size));
      Stretch measured = load(cluster, outstanding, size).run(millis / 2, millis);
      rows.add(new Row().add("bytes", "" + size).add("MB/s", measured.throughput() * size / MB)
          .add(P99, measured.micros(99)).add(THROUGHPUT, measured.throughput())
          .add(CPU, measured.cpuMicrosPerCommand()));
    }
    return new Series("Size of a command", rows);
  }

  /** Three to nine nodes, all in this process, so that they share its processors. */
  Series nodes() throws IOException, InterruptedException {
    List<Row> rows = new ArrayList<>();
    for (int nodes = FEWEST_NODES; nodes <= MAX_NODES; nodes += 2) {
      run.show(nodes + " nodes");
      try (Run part = run.part()) {
        LocalCluster cluster = part.nodes(nodes).start();
        Stretch many = load(cluster, MAX_OUTSTANDING, PAYLOAD).run(millis / 2, millis);
        Stretch one = load(cluster, 1, PAYLOAD).run(millis / 2, millis);
        rows.add(new Row().add("nodes", "" + nodes).add(THROUGHPUT, many.throughput())
            .add("p50 µs of one command", one.micros(50)).add(P99, many.micros(99))
            .add(CPU, many.cpuMicrosPerCommand())
            .add("cpu µs per command and node", many.cpuMicrosPerCommand() / nodes));
      }
    }
    return new Series("Number of nodes", rows);
  }

  /**
   * The same load for a long time, with snapshots, to show that neither memory nor disk use grows.
   */
  Series time(int minutes) throws InterruptedException {
    LocalCluster cluster = run.nodes(FEWEST_NODES).start();
    long each = TimeUnit.MINUTES.toMillis(minutes) / PARTS;
    List<Row> rows = new ArrayList<>();
    try (ClosedLoop load = load(cluster, MAX_OUTSTANDING, PAYLOAD).begin()) {
      load.measure(millis);
      for (int part = 1; part <= PARTS; part++) {
        run.show("under load: part " + part + " of " + PARTS);
        Stretch measured = load.measure(each);
        rows.add(new Row().add("s", "" + part * each / 1_000).add(THROUGHPUT, measured.throughput())
            .add("heap MB after collection", heapAfterCollection() / MB)
            .add(P99, measured.micros(99)).add("disk MB",
                new ProcessResources(run.directory(), Optional::empty).dataBytes().orElse(0) / MB));
      }
    }
    return new Series("Time under load", rows);
  }

  private static ClosedLoop load(LocalCluster cluster, int outstanding, int bytes)
      throws InterruptedException {
    return new ClosedLoop(cluster.node(cluster.awaitLeader())::submit, outstanding, bytes);
  }

  /** The memory in use after the latest collection of each part of the heap. */
  private static long heapAfterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed).sum();
  }
}
