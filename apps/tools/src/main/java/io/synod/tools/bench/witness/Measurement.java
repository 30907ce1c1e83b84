package io.synod.tools.bench.witness;

import io.synod.api.membership.Seat;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.server.cli.CommandFailedException;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures new clusters of one kind. Each failure needs a cluster of its own. For one thread;
 * blocks.
 */
final class Measurement {
  private static final String CLUSTER = "witness";
  private static final int OUTSTANDING = 1_024;
  private static final int PAYLOAD = 128;
  private static final long SETTLE_MILLIS = 2_000;
  private static final long TIMEOUT_MILLIS = 60_000;

  private final Path directory;
  private final int seconds;
  private final int delayMillis;
  private final boolean witness;

  private interface Task {
    long run(LocalCluster cluster) throws InterruptedException;
  }

  /** {@code witness}: two nodes and a bucket; otherwise three ordinary members. */
  Measurement(Path directory, int seconds, int delayMillis, boolean witness) {
    this.directory = directory;
    this.seconds = seconds;
    this.delayMillis = delayMillis;
    this.witness = witness;
  }

  /** Adds one result to each list. */
  void run(Map<String, List<Long>> results) throws Exception {
    add(results, "commands/s, 1024 outstanding", this::throughput);
    add(results, "ms without answers after the leader was killed",
        cluster -> failover(cluster, cluster.awaitLeader()));
    add(results, "ms without answers after the other node was killed",
        cluster -> failover(cluster, cluster.awaitLeader() == 0 ? 1 : 0));
  }

  private void add(Map<String, List<Long>> results, String what, Task task) throws Exception {
    Path files = Files.createTempDirectory(directory, "cluster");
    try (S3Server bucket = new S3Server(0); LocalCluster cluster = cluster(files, bucket)) {
      S3Server.login();
      bucket.delay(delayMillis);
      cluster.start();
      cluster.awaitLeader();
      Wait.pause(SETTLE_MILLIS); // the witness is idle then
      results.computeIfAbsent(what, key -> new ArrayList<>()).add(task.run(cluster));
    }
  }

  private LocalCluster cluster(Path files, S3Server bucket) {
    if (!witness) {
      return new LocalCluster(
          CLUSTER, 3, 0, files, Map.of(), CountingMachine::new, new SynodStarter());
    }
    LocalCluster cluster = new LocalCluster(CLUSTER, 2, 0, files,
        Map.of("synod.variant", "cheap-paxos", "synod.s3.endpoint", bucket.endpoint()),
        CountingMachine::new, new SynodStarter());
    cluster.witness(Seat.parse("witness@s3://" + S3Server.BUCKET + "/bench=auxiliary"));
    return cluster;
  }

  private long throughput(LocalCluster cluster) throws InterruptedException {
    ScheduledExecutorService later = ClosedLoop.retries();
    try {
      Node leader = cluster.node(cluster.awaitLeader());
      ClosedLoop load = new ClosedLoop(leader::submit, OUTSTANDING, PAYLOAD, later);
      load.begin();
      load.measure(TimeUnit.SECONDS.toMillis(seconds));
      ClosedLoop.Stretch measured = load.measure(TimeUnit.SECONDS.toMillis(seconds));
      load.end();
      return Math.round(measured.throughput());
    } finally {
      later.shutdownNow();
    }
  }

  /** The time from the kill until a command that was submitted after it is applied. */
  private long failover(LocalCluster cluster, int victim) {
    Node survivor = cluster.node(victim == 0 ? 1 : 0);
    cluster.kill(victim);
    long from = System.nanoTime();
    while (!(survivor.submit(new byte[PAYLOAD]).toCompletableFuture().join()
        instanceof Outcome.Applied)) {
      if (since(from) > TIMEOUT_MILLIS) {
        throw CommandFailedException.failed("no command was applied within "
            + TimeUnit.MILLISECONDS.toSeconds(TIMEOUT_MILLIS) + " s after a node was killed");
      }
    }
    return since(from);
  }

  private static long since(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
