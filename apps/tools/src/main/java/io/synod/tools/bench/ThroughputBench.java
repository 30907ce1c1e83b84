package io.synod.tools.bench;

import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Failover;
import io.synod.tools.load.Stretch;
import io.synod.tools.load.Traffic;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Plain {@code synod bench}: throughput and latency of nodes in this process. Runs once. */
final class ThroughputBench {
  private static final long RETRY_MILLIS = 5;
  /** One command after the other would need minutes until the JVM has compiled all code. */
  private static final int WARM_UP_OUTSTANDING = 64;

  private final BenchPlan plan;
  private final boolean withBaseline;
  private final boolean withRecovery;
  private final Optional<Path> partsChart;
  private final LatencyParts parts = new LatencyParts();
  private final PhysicalLimits limits;
  private final Map<Case, List<Stretch>> rounds = new HashMap<>();

  /** What one row is about. */
  private record Case(BenchPlan plan, int outstanding) {}

  ThroughputBench(
      BenchPlan plan, boolean withBaseline, boolean withRecovery, Optional<Path> partsChart) {
    this.plan = plan;
    this.limits = new PhysicalLimits(Traffic.isTrial(plan.millis()));
    this.withBaseline = withBaseline;
    this.withRecovery = withRecovery;
    this.partsChart = partsChart;
  }

  Report measure(Run run) throws IOException, InterruptedException {
    run.show("measuring one fsync and one round trip");
    limits.measure(run.directory(), plan.payload());
    NodeStarter starter = partsChart.isPresent() ? new SynodStarter(parts) : new SynodStarter();
    BenchTarget target = new BenchTarget(run, plan, starter);
    List<Row> inSites = new ArrayList<>();
    try (Run other = run.part()) {
      List<BenchTarget> targets = withBaseline
          ? List.of(new BenchTarget(other, plan.baseline(), starter), target) : List.of(target);
      measureInTurn(run, targets);
      targets.forEach(each -> each.latency.ifPresent(latency -> inSites.addAll(latency.rows())));
    }
    Report report = results();
    if (!inSites.isEmpty()) {
      report.line("").table(inSites).put("sites", inSites);
    }
    addLimits(report);
    if (withRecovery) {
      run.show("measuring restart and failover");
      recover(target, report);
    }
    partsChart.ifPresent(file -> parts.addTo(report, file));
    return report;
  }

  private void measureInTurn(Run run, List<BenchTarget> targets)
      throws IOException, InterruptedException {
    run.show("warming up");
    for (int outstanding : plan.outstanding()) {
      for (BenchTarget target : targets) {
        target.load(Math.max(outstanding, WARM_UP_OUTSTANDING))
            .run(plan.compileMillis() / plan.outstanding().size() / targets.size(), 0);
      }
    }
    for (int round = 1; round <= plan.rounds(); round++) {
      for (int outstanding : plan.outstanding()) {
        run.show("round " + round + ": " + outstanding + " outstanding");
        for (BenchTarget target : targets) {
          measureRound(target, outstanding);
        }
      }
      for (BenchTarget target : targets) {
        if (target.latency.isPresent()) {
          run.show("round " + round + ": one command at a time in each site");
          target.latency.get().measureRound(target.cluster);
        }
      }
      limits.measure(run.directory(), plan.payload());
    }
  }

  private void measureRound(BenchTarget target, int outstanding) throws InterruptedException {
    try (ClosedLoop load = target.load(outstanding).thinking(plan.deployment().think()).begin()) {
      load.measure(plan.warmUpMillis());
      parts.begin(outstanding);
      rounds.computeIfAbsent(new Case(target.plan, outstanding), first -> new ArrayList<>())
          .add(load.sample(plan.millis()));
      parts.end();
    }
  }

  private Report results() {
    List<Integer> loads = plan.outstanding().stream().distinct().toList();
    List<BenchPlan> plans = withBaseline ? List.of(plan, plan.baseline()) : List.of(plan);
    Report report = Report.of(
        plans.stream().flatMap(each -> loads.stream().map(load -> row(each, load))).toList());
    if (withBaseline) {
      Row ratios = new Row();
      for (int load : loads) {
        double ratio = Numbers.hundredths(row(plan, load).number("throughput")
            / Math.max(1, row(plan.baseline(), load).number("throughput")));
        ratios.put("" + load, ratio);
        report.line(load + " outstanding: " + ratio + " times the throughput of the baseline");
      }
      report.put("ratioToBaseline", ratios);
    }
    return report.require(rounds.keySet().stream().allMatch(this::wasAnswered));
  }

  private boolean wasAnswered(Case measured) {
    return rounds.getOrDefault(measured, List.of()).stream().anyMatch(r -> r.throughput() > 0);
  }

  /** The throughput is that of the median round; the other values are over all rounds. */
  private Row row(BenchPlan of, int outstanding) {
    Case measured = new Case(of, outstanding);
    List<Long> throughputs =
        rounds.get(measured).stream().map(round -> Math.round(round.throughput())).toList();
    Stretch all =
        rounds.get(measured).stream().reduce(Stretch::plus).orElseThrow();
    return of.row(of.system(), outstanding, of.payload())
        .put("throughput", "commands/s", Math.round(Numbers.median(throughputs)))
        .put("p50Micros", "p50 µs", Numbers.tenths(all.micros(50)))
        .put("p99Micros", "p99 µs", Numbers.tenths(all.micros(99)))
        .put("p999Micros", "p99.9 µs", Numbers.tenths(all.micros(99.9)))
        .put("cpuMicrosPerCommand", "cpu µs",
            wasAnswered(measured) ? Numbers.hundredths(all.cpuMicrosPerCommand()) : 0)
        .put("failed", "failed", all.failed())
        .put("rounds", throughputs);
  }

  private void addLimits(Report report) {
    report.put("forceMicros", limits.forceMicros())
        .put("roundTripMicros", limits.roundTripMicros())
        .put("replicationMicros", limits.replicationMicros())
        .put("ratioToForceAndRoundTrip", null)
        .line("one fsync " + limits.forceMicros() + " µs, one loopback round trip "
            + limits.roundTripMicros() + " µs, the simplest replication of one command "
            + limits.replicationMicros() + " µs (medians)");
    if (plan.durable() && plan.deployment().delayMillis() == 0 && plan.megabits() == 0
        && plan.sites().distances().isEmpty()
        && wasAnswered(new Case(plan, 1))) {
      double ratio = Numbers.hundredths(row(plan, 1).number("p50Micros") / limits.sum());
      report.put("ratioToForceAndRoundTrip", ratio)
          .line("the median at 1 outstanding is " + ratio + " times an fsync and a round trip");
    }
  }

  /** Restarts a follower from its files, and then kills the leader. */
  private void recover(BenchTarget target, Report report) throws InterruptedException {
    LocalCluster cluster = target.cluster;
    int follower = (cluster.awaitLeader() + 1) % plan.nodes();
    long commands = target.machines.commands(follower);
    long replay = TimeUnit.NANOSECONDS.toMillis(target.machines.restart(cluster, follower));
    long rate = replay == 0 ? 0 : commands * 1_000 / replay;
    long failover =
        Failover.millis(cluster, cluster.awaitLeader(), follower, plan.payload(), RETRY_MILLIS);
    report.put("recovery", new Row().put("commands", commands).put("replayMillis", replay)
            .put("commandsPerSecond", rate).put("failoverMillis", failover))
        .line("restart: %,d commands in %,d ms, %,d/s; leader killed: new answers after %,d ms"
            .formatted(commands, replay, rate, failover));
  }
}
