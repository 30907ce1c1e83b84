package io.synod.tools.bench;

import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.ClusterStateMachines;
import io.synod.tools.report.Numbers;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the measurements of a plan. For one thread; blocks. */
final class BenchRun {
  private static final long RECOVERY_SECONDS = 60;
  private static final long UNTAKEN_PAUSE = 5;
  /** One command after the other would need minutes until the JVM has compiled all code. */
  private static final int WARM_UP_OUTSTANDING = 64;
  private static final long WARM_UP_MILLIS = 3_000;

  private final BenchPlan plan;
  private final NodeStarter starter;
  private final LatencyParts parts;
  private final Progress progress;
  private final ClusterStateMachines clusterStateMachines = new ClusterStateMachines();
  private final Map<Integer, BenchResult> results = new LinkedHashMap<>();
  private final PhysicalLimits limits = new PhysicalLimits();
  private Recovery recovery;

  /** {@code parts} learns which load runs, in case it observes the nodes. */
  BenchRun(BenchPlan plan, NodeStarter starter, LatencyParts parts, Progress progress) {
    this.plan = plan;
    this.starter = starter;
    this.parts = parts;
    this.progress = progress;
  }

  void run(boolean withRecovery) throws IOException, InterruptedException {
    progress.show("measuring one force and one round trip");
    limits.measure(plan.directory(), plan.payload());
    ScheduledExecutorService later = ClosedLoop.retries();
    try (LocalCluster cluster = new LocalCluster(BenchPlan.CLUSTER, plan.nodes(), 0,
        plan.directory(), plan.keys(), clusterStateMachines, starter)) {
      cluster.start();
      cluster.awaitLeader();
      warmUp(cluster, later);
      for (int round = 1; round <= plan.rounds(); round++) {
        for (int outstanding : plan.outstanding()) {
          progress.show("round " + round + ": " + outstanding + " outstanding");
          measure(cluster, outstanding, later);
        }
        limits.measure(plan.directory(), plan.payload());
      }
      if (withRecovery) {
        progress.show("measuring restart and failover");
        recovery = recover(cluster);
      }
    } finally {
      later.shutdownNow();
    }
  }

  private void warmUp(LocalCluster cluster, ScheduledExecutorService later)
      throws InterruptedException {
    progress.show("warming up");
    ClosedLoop load = new ClosedLoop(
        cluster.node(cluster.awaitLeader())::submit, WARM_UP_OUTSTANDING, plan.payload(), later);
    load.begin();
    load.measure(WARM_UP_MILLIS);
    load.end();
  }

  private void measure(LocalCluster cluster, int outstanding, ScheduledExecutorService later)
      throws InterruptedException {
    if (plan.via() == BenchPlan.Via.client) {
      try (SynodClient client = client(cluster)) {
        measure(client::submit, outstanding, later);
      }
    } else {
      Node leader = cluster.node(cluster.awaitLeader());
      measure(plan.reads() ? leader::read : leader::submit, outstanding, later);
    }
  }

  private SynodClient client(LocalCluster cluster) {
    Settings settings = Settings.DEFAULTS.with(ClientSettings.OUTSTANDING, 1 << 20);
    return SynodClient.builder(BenchPlan.CLUSTER).nodes(cluster.addresses())
        .settings(settings).executor(Runnable::run).build();
  }

  private void measure(
      Function<byte[], ? extends CompletionStage<?>> sender, int outstanding,
      ScheduledExecutorService later) throws InterruptedException {
    long millis = TimeUnit.SECONDS.toMillis(plan.seconds());
    ClosedLoop load = new ClosedLoop(sender, outstanding, plan.payload(), later);
    load.begin();
    load.measure(plan.warmUpMillis());
    parts.begin(outstanding);
    ClosedLoop.Stretch stretch = load.measure(millis);
    parts.end();
    load.end();
    results.computeIfAbsent(outstanding, n -> new BenchResult(plan, n)).add(stretch);
  }

  private Recovery recover(LocalCluster cluster) throws InterruptedException {
    int follower = (cluster.awaitLeader() + 1) % plan.nodes();
    long commands = clusterStateMachines.commands(follower);
    long replay = TimeUnit.NANOSECONDS.toMillis(clusterStateMachines.restart(cluster, follower));
    return new Recovery(commands, replay, failover(cluster, follower));
  }

  private long failover(LocalCluster cluster, int survivor) throws InterruptedException {
    cluster.kill(cluster.awaitLeader());
    long from = System.nanoTime();
    if (!Wait.until(Duration.ofSeconds(RECOVERY_SECONDS), UNTAKEN_PAUSE,
        () -> applied(cluster, survivor) instanceof Outcome.Applied)) {
      throw CommandFailedException.failed("no new leader accepted a command within "
          + RECOVERY_SECONDS + " s after the old one was killed");
    }
    return millisSince(from);
  }

  private Outcome applied(LocalCluster cluster, int node) {
    return cluster.node(node).submit(new byte[plan.payload()]).toCompletableFuture().join();
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  List<BenchResult> results() {
    return List.copyOf(results.values());
  }

  PhysicalLimits limits() {
    return limits;
  }

  Optional<Recovery> recovery() {
    return Optional.ofNullable(recovery);
  }

  /**
   * The median latency at 1 outstanding, divided by the time of one force and one round trip; empty
   * if one was not measured.
   */
  Optional<Double> ratio() {
    return plan.durable() && results.containsKey(1) && results.get(1).measured()
        ? Optional.of(Numbers.hundredths(results.get(1).micros(50) / limits.sum()))
        : Optional.empty();
  }
}
