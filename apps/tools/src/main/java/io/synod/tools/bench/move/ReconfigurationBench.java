package io.synod.tools.bench.move;

import io.synod.commands.cli.CommandFailedException;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.load.Traffic;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Moves the votes from some nodes to others and back, with and without load. One system after the
 * other runs all rounds, because its processes need long to compile their code. For one thread;
 * blocks.
 */
public final class ReconfigurationBench {
  private static final long CHANGE_SECONDS = 120;
  /** As many times as long as a measurement; all processes compile on the same processors. */
  private static final int WARM_UP = 10;

  private final BenchPlan plan;
  private final List<ReconfigurableSystem.Provider> systems;
  private final PhysicalLimits limits;
  private final Report report = new Report();

  /** The changes of one system under load, and how long those without load took. */
  private record Changes(String system, List<Row> moves, List<Double> idleMillis) {}

  public ReconfigurationBench(BenchPlan plan, List<ReconfigurableSystem.Provider> systems) {
    this.plan = plan;
    this.limits = new PhysicalLimits(Traffic.isTrial(plan.millis()));
    this.systems = List.copyOf(systems);
  }

  public Report measure(Run run) throws IOException, InterruptedException {
    limits.measure(run.directory(), plan.payload());
    List<Changes> all = new ArrayList<>();
    for (ReconfigurableSystem.Provider system : systems) {
      all.add(changes(run.part(), system));
      limits.measure(run.directory(), plan.payload());
    }
    List<Row> results = new ArrayList<>();
    for (Changes changes : all) {
      Row summary = summary(changes);
      results.add(summary);
      report.table(changes.moves).line("").list(summary, "all moves", "result").line("");
    }
    return report.put("results", results);
  }

  private Changes changes(Run run, ReconfigurableSystem.Provider provider)
      throws IOException, InterruptedException {
    Changes changes = new Changes(provider.name(), new ArrayList<>(), new ArrayList<>());
    run.show("warming up " + provider.name());
    try (ReconfigurableSystem system = provider.start(plan.nodes(), run.directory())) {
      change(system, 0);
      warmUp(system);
      for (int round = 1; round <= plan.rounds(); round++) {
        run.show("round " + round + ": " + provider.name());
        changes.moves.addAll(List.of(move(system, 0), move(system, plan.nodes())));
        changes.idleMillis.addAll(List.of(change(system, plan.nodes()), change(system, 0)));
      }
    }
    return changes;
  }

  private ClosedLoop beginLoad(ReconfigurableSystem system) throws InterruptedException {
    return new ClosedLoop(system.sender(), plan.outstanding().get(0), plan.payload()).begin();
  }

  /** Both halves vote for a while, because acceptors and learners run different code. */
  private void warmUp(ReconfigurableSystem system) throws InterruptedException {
    for (int to : List.of(plan.nodes(), 0)) {
      try (ClosedLoop load = beginLoad(system)) {
        load.measure(plan.millis() * WARM_UP / 2);
        change(system, to);
      }
    }
  }

  /** Moves the votes from the nodes that start at this index to the other half. */
  private Row move(ReconfigurableSystem system, int from) throws InterruptedException {
    int to = plan.nodes() - from;
    try (ClosedLoop load = beginLoad(system)) {
      load.measure(plan.warmUpMillis());
      Stretch before = load.sample(plan.millis());
      long asked = System.nanoTime();
      CompletableFuture<Long> change = system.voters(to)
          .thenApply(active -> System.nanoTime() - asked).toCompletableFuture();
      Stretch during = load.sample(plan.millis());
      long nanos = await(change);
      Stretch after = load.sample(plan.millis());
      report.require(during.throughput() > 0);
      return new Row().put("from", ids(from)).put("to", "new voters", ids(to))
          .put("gapBeforeMillis", "gap ms before", Numbers.hundredths(before.longestGapMillis()))
          .put("gapDuringMillis", "with change", Numbers.hundredths(during.longestGapMillis()))
          .put("gapAfterMillis", "after", Numbers.hundredths(after.longestGapMillis()))
          .put("gapRatio", "ratio",
              Numbers.hundredths(during.longestGapMillis() / before.longestGapMillis()))
          .put("throughputBefore", "commands/s before", Math.round(before.throughput()))
          .put("throughputDuring", "with change", Math.round(during.throughput()))
          .put("throughputAfter", "after", Math.round(after.throughput()))
          .put("dipPercent", "dip %",
              Numbers.hundredths((1 - during.throughput() / before.throughput()) * 100))
          .put("activeMillis", "active ms", Numbers.hundredths(nanos / 1e6))
          .put("failed", "failed", before.failed() + during.failed() + after.failed());
    }
  }

  private Row summary(Changes changes) {
    List<Double> ratios = Row.column(changes.moves, "gapRatio");
    List<Double> dips = Row.column(changes.moves, "dipPercent");
    List<Double> active = Row.column(changes.moves, "activeMillis");
    return plan.row(changes.system, plan.outstanding().get(0), plan.payload())
        .put("moves", changes.moves)
        .put("gapRatioMedian", "gap ratio, median", median(ratios))
        .put("gapRatioWorst", "gap ratio, worst", Collections.max(ratios))
        .put("dipPercentMedian", "throughput lower by %, median", median(dips))
        .put("dipPercentWorst", "throughput lower by %, worst", Collections.max(dips))
        .put("activeMillisMedian", "active after ms, median", median(active))
        .put("activeMillisWorst", "active after ms, worst", Collections.max(active))
        .put("idleActiveMillisMedian", "the same without load, median", median(changes.idleMillis))
        .show("the same without load, worst", Collections.max(changes.idleMillis))
        .put("leastActiveMillis", "two round trips and two fsyncs, ms",
            Numbers.hundredths(2 * limits.sum() / 1_000))
        .put("forceMicros", "one fsync, µs", limits.forceMicros())
        .put("roundTripMicros", "one round trip, µs", limits.roundTripMicros());
  }

  private static double median(List<Double> values) {
    return Numbers.hundredths(Numbers.interpolatedMedian(values));
  }

  /** Returns the milliseconds until the change was active. */
  private static double change(ReconfigurableSystem system, int from) throws InterruptedException {
    long asked = System.nanoTime();
    await(system.voters(from).toCompletableFuture());
    return (System.nanoTime() - asked) / 1e6;
  }

  private String ids(int from) {
    return IntStream.range(from, from + plan.nodes()).mapToObj(LocalCluster::id)
        .collect(Collectors.joining(","));
  }

  private static <T> T await(CompletableFuture<T> change) throws InterruptedException {
    try {
      return change.get(CHANGE_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw CommandFailedException.failed("the outcome of the change was not known"
          + " within " + CHANGE_SECONDS
          + " s", e);
    } catch (ExecutionException e) {
      throw CommandFailedException.failed("the change failed: " + e.getCause().getMessage(), e);
    }
  }
}
