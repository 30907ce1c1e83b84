package io.synod.tools.bench.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.tools.bench.BenchPlan;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.scenario.Run;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Writes to a map of a fixed size, first with bytes and then with records. Blocks. */
public record TypedBench(BenchPlan plan, List<Integer> sizes) {
  private static final Types<Counts> TYPES = Types.of(1, Counts.class).add(2, Add.class);
  private static final Outcome DONE = new Outcome.Applied(InstanceId.NONE, new byte[0]);
  private static final String THROUGHPUT = "throughput";
  private static final String PAUSE = "longestGapMillis";

  private enum Kind { bytes, typed }

  private record Counts(Map<String, Long> byKey) {}

  private record Add(String key) implements Command<Counts, Long> {
    @Override
    public Long apply(Counts state, Context context) {
      return state.byKey().merge(key, 1L, Long::sum);
    }
  }

  public Report measure(Run run) throws IOException, InterruptedException {
    List<Row> rows = new ArrayList<>();
    List<Row> ratios = new ArrayList<>();
    for (int size : sizes) {
      Row bytes = measure(run, Kind.bytes, size);
      Row typed = measure(run, Kind.typed, size);
      rows.addAll(List.of(bytes, typed));
      ratios.add(new Row().add("entries", size)
          .put("throughput", "throughput, × bytes", ratio(typed, bytes, THROUGHPUT))
          .put("longestGap", "longest pause, × bytes", ratio(typed, bytes, PAUSE)));
    }
    return Report.of(rows).line("").put("ratioToBytes", ratios).table(ratios);
  }

  private Row measure(Run whole, Kind kind, int size) throws IOException, InterruptedException {
    ManagementFactory.getMemoryMXBean().gc(); // the maps of the cluster before
    try (Run run = whole.part()) {
      LocalCluster cluster = run.nodes(plan.nodes()).keys(plan.keys()).machines(
          kind == Kind.bytes ? ByteCounters::new
              : () -> new TypedStateMachine<>(TYPES, new Counts(Map.of()))).start();
      Node leader = cluster.node(cluster.awaitLeader());
      Function<String, CompletionStage<?>> add = sender(kind, leader);
      AtomicLong sent = new AtomicLong();
      ClosedLoop load = run.own(new ClosedLoop(
          unused -> add.apply("customer-with-an-ordinary-name-" + sent.getAndIncrement() % size),
          plan.outstanding().get(0), 1).begin());
      while (sent.get() < size) {
        run.show(kind + ": " + Numbers.whole(size - sent.get()) + " entries to add");
        load.measure(plan.warmUpMillis());
      }
      run.show(kind + ": warming up");
      load.warmUp(plan.compileMillis());
      run.show(kind + ": measuring " + Numbers.whole(size) + " entries");
      long ballot = ballot(leader);
      Stretch measured = load.sample(plan.millis() * plan.rounds());
      return new Row().add("commands", kind).add("entries", size)
          .put(THROUGHPUT, "commands/s", Math.round(measured.throughput()))
          .put(PAUSE, "longest pause ms", Math.round(measured.longestGapMillis()))
          .put("cpuMicrosPerCommand", "cpu µs", Numbers.hundredths(measured.cpuMicrosPerCommand()))
          .put("newBallots", "new ballots", ballot(leader) - ballot)
          .add("failed", measured.failed());
    }
  }

  private static Function<String, CompletionStage<?>> sender(Kind kind, Node node) {
    TypedClient<Counts> client = new TypedClient<>(TYPES, node::submit, node::read);
    return kind == Kind.bytes ? key -> node.submit(key.getBytes(StandardCharsets.UTF_8))
        : key -> client.submitAsync(new Add(key))
            .handle((count, failure) -> failure == null ? DONE : failure);
  }

  private static long ballot(Node node) {
    return node.status().toCompletableFuture().join().promised().n();
  }

  private static double ratio(Row typed, Row bytes, String name) {
    return Numbers.hundredths(typed.number(name) / Math.max(1, bytes.number(name)));
  }
}
