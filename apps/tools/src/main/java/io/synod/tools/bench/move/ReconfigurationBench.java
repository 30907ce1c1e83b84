package io.synod.tools.bench.move;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.Progress;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.bench.PhysicalLimits;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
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
  private final Progress progress;
  private final PhysicalLimits limits = new PhysicalLimits();
  private final Map<String, List<ReconfigurationResult>> moves = new LinkedHashMap<>();
  private final Map<String, List<Double>> idleMillis = new LinkedHashMap<>();

  public ReconfigurationBench(BenchPlan plan, List<ReconfigurableSystem.Provider> systems,
      Progress progress) {
    this.plan = plan;
    this.systems = List.copyOf(systems);
    this.progress = progress;
  }

  public List<ReconfigurationReport> run() throws IOException, InterruptedException {
    limits.measure(plan.directory(), plan.payload());
    ScheduledExecutorService later = ClosedLoop.retries();
    try {
      for (ReconfigurableSystem.Provider system : systems) {
        measure(system, later);
        limits.measure(plan.directory(), plan.payload());
      }
    } finally {
      later.shutdownNow();
    }
    return moves.entrySet().stream().map(e -> new ReconfigurationReport(
        e.getKey(), plan, e.getValue(), idleMillis.get(e.getKey()), limits)).toList();
  }

  private void measure(ReconfigurableSystem.Provider provider, ScheduledExecutorService later)
      throws IOException, InterruptedException {
    String name = provider.name();
    progress.show("warming up " + name);
    try (ReconfigurableSystem system =
        provider.start(plan.nodes(), Files.createTempDirectory(plan.directory(), name))) {
      change(system, 0);
      warmUp(system, later);
      for (int round = 1; round <= plan.rounds(); round++) {
        progress.show("round " + round + ": " + name);
        moves.computeIfAbsent(name, first -> new ArrayList<>())
            .addAll(List.of(move(system, 0, later), move(system, plan.nodes(), later)));
        idleMillis.computeIfAbsent(name, first -> new ArrayList<>())
            .addAll(List.of(change(system, plan.nodes()), change(system, 0)));
      }
    }
  }

  /** Both halves vote for a while, because acceptors and learners run different code. */
  private void warmUp(ReconfigurableSystem system, ScheduledExecutorService later)
      throws InterruptedException {
    for (int to : List.of(plan.nodes(), 0)) {
      ClosedLoop load =
          new ClosedLoop(system.sender(), plan.outstanding().get(0), plan.payload(), later);
      load.begin();
      load.measure(TimeUnit.SECONDS.toMillis(plan.seconds()) * WARM_UP / 2);
      change(system, to);
      load.end();
    }
  }

  /** Moves the votes from the nodes that start at this index to the other half. */
  private ReconfigurationResult move(ReconfigurableSystem system, int from,
      ScheduledExecutorService later)
      throws InterruptedException {
    int to = plan.nodes() - from;
    long millis = TimeUnit.SECONDS.toMillis(plan.seconds());
    ClosedLoop load = new ClosedLoop(
        system.sender(), plan.outstanding().get(0), plan.payload(), later);
    load.begin();
    load.measure(plan.warmUpMillis());
    ClosedLoop.Stretch before = load.measure(millis);
    long asked = System.nanoTime();
    CompletableFuture<Long> change = system.voters(to)
        .thenApply(active -> System.nanoTime() - asked).toCompletableFuture();
    ClosedLoop.Stretch during = load.measure(millis);
    long nanos = await(change);
    ClosedLoop.Stretch after = load.measure(millis);
    load.end();
    return new ReconfigurationResult(ids(from), ids(to), before, during, after, nanos);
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
