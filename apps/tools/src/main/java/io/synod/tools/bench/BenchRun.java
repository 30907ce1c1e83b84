package io.synod.tools.bench;

import io.synod.api.replication.Outcome;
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
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the measurements of a plan. For one thread; blocks. */
final class BenchRun {
  private static final long RECOVERY_SECONDS = 60;
  private static final long UNTAKEN_PAUSE = 5;
  /** One command after the other would need minutes until the JVM has compiled all code. */
  private static final int WARM_UP_OUTSTANDING = 64;

  private final BenchPlan plan;
  private final NodeStarter starter;
  private final LatencyParts parts;
  private final Progress progress;
  private final Map<Integer, BenchResult> results = new LinkedHashMap<>();
  private final Map<Integer, BenchResult> baselines = new LinkedHashMap<>();
  private final PhysicalLimits limits = new PhysicalLimits();
  private Recovery recovery;

  /** {@code parts} learns which load runs, in case it observes the nodes. */
  BenchRun(BenchPlan plan, NodeStarter starter, LatencyParts parts, Progress progress) {
    this.plan = plan;
    this.starter = starter;
    this.parts = parts;
    this.progress = progress;
  }

  void run(boolean withBaseline, boolean withRecovery) throws IOException, InterruptedException {
    progress.show("measuring one force and one round trip");
    limits.measure(plan.directory(), plan.payload());
    ScheduledExecutorService later = ClosedLoop.retries();
    try (BenchTarget target = new BenchTarget(plan, starter)) {
      if (withBaseline) {
        try (BenchTarget baseline = new BenchTarget(plan.baseline(), starter)) {
          measureInTurn(List.of(baseline, target), later);
        }
      } else {
        measureInTurn(List.of(target), later);
      }
      if (withRecovery) {
        progress.show("measuring restart and failover");
        recovery = recover(target.cluster, target.machines);
      }
    } finally {
      later.shutdownNow();
    }
  }

  private void measureInTurn(List<BenchTarget> targets, ScheduledExecutorService later)
      throws IOException, InterruptedException {
    targets.forEach(target -> target.cluster.start());
    progress.show("warming up");
    for (int outstanding : plan.outstanding()) {
      for (BenchTarget target : targets) {
        ClosedLoop load = target.load(Math.max(outstanding, WARM_UP_OUTSTANDING), later);
        load.begin();
        load.measure(plan.compileMillis() / plan.outstanding().size() / targets.size());
        load.end();
      }
    }
    for (int round = 1; round <= plan.rounds(); round++) {
      for (int outstanding : plan.outstanding()) {
        progress.show("round " + round + ": " + outstanding + " outstanding");
        for (BenchTarget target : targets) {
          measure(target, outstanding, later);
        }
      }
      limits.measure(plan.directory(), plan.payload());
    }
  }

  private void measure(BenchTarget target, int outstanding, ScheduledExecutorService later)
      throws InterruptedException {
    long millis = TimeUnit.SECONDS.toMillis(plan.seconds());
    ClosedLoop load = target.load(outstanding, later).thinking(plan.deployment().think());
    load.begin();
    load.measure(plan.warmUpMillis());
    parts.begin(outstanding);
    ClosedLoop.Stretch stretch = load.measure(millis);
    parts.end();
    load.end();
    (target.plan.equals(plan) ? results : baselines)
        .computeIfAbsent(outstanding, n -> new BenchResult(target.plan, n)).add(stretch);
  }

  private Recovery recover(LocalCluster cluster, ClusterStateMachines machines)
      throws InterruptedException {
    int follower = (cluster.awaitLeader() + 1) % plan.nodes();
    long commands = machines.commands(follower);
    long replay = TimeUnit.NANOSECONDS.toMillis(machines.restart(cluster, follower));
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
    return Stream.concat(results.values().stream(), baselines.values().stream()).toList();
  }

  /** The throughput as a multiple of the baseline's, by the number of outstanding commands. */
  Map<Integer, Double> againstBaseline() {
    Map<Integer, Double> ratios = new LinkedHashMap<>();
    baselines.forEach((outstanding, baseline) -> ratios.put(outstanding, Numbers.hundredths(
        (double) results.get(outstanding).throughput() / Math.max(1, baseline.throughput()))));
    return ratios;
  }

  PhysicalLimits limits() {
    return limits;
  }

  Optional<Recovery> recovery() {
    return Optional.ofNullable(recovery);
  }

  /**
   * The median latency at 1 outstanding, divided by the time of one force and one round trip; empty
   * if one was not measured, or with a delay or a limited bandwidth.
   */
  Optional<Double> ratio() {
    return plan.durable() && plan.deployment().delayMillis() == 0 && plan.megabits() == 0
        && results.containsKey(1) && results.get(1).measured()
        ? Optional.of(Numbers.hundredths(results.get(1).micros(50) / limits.sum()))
        : Optional.empty();
  }
}
