package io.synod.tools.bench;

import io.synod.api.node.Node;
import io.synod.client.SynodClient;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Samples;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.Leases;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code synod bench leases}. Blocks until the measurements end. */
@Command(name = "leases", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures reads and writes with and without leases, in turn.",
      "Three nodes run in this process, and all clients call the leader.", ""},
    footer = {"", "Example: synod bench leases --holders 10"})
final class LeasesCommand implements Callable<Integer> {
  private static final int MAX_HOLDERS = 1_000;
  private static final int CACHED_READS = 1_000;
  private static final Counters.Value READ = new Counters.Value("leased");

  @Mixin
  private final NumberOption holders = new NumberOption(
      "--holders", "N", 10, "clients that have cached the key").range(1, MAX_HOLDERS);

  @Mixin
  private final NumberOption seconds =
      NumberOption.seconds(20, "duration of the warm-up, and of the measurement").orTrial();

  @Option(names = "--tcp",
      description = "gives each client a connection of its own, instead of calling the node")
  private boolean tcp;

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  record State(Counters counters, Leases leases) implements Counters.In, Leases.In {}

  private record Way(TypedClient.Submitter submitter, TypedClient.Reader reader) {}

  private final Types<State> types =
      Types.of(1, State.class).addAll(100, Counters.TYPES).addAll(200, Leases.TYPES);

  @Override
  public Integer call() throws Exception {
    return runner.run(this::measure);
  }

  private Report measure(Run run) throws InterruptedException {
    LocalCluster nodes = run.nodes(3)
        .machines(() -> new TypedStateMachine<>(types, new State(new Counters(), new Leases())))
        .start();
    int leader = nodes.awaitLeader();
    List<Way> ways =
        Stream.generate(() -> way(run, nodes, leader)).limit(1L + holders.get()).toList();
    TypedClient<State> plain =
        new TypedClient<>(types, ways.get(0).submitter(), ways.get(0).reader());
    List<LeaseClient<State>> clients = ways.stream()
        .map(way -> run.own(new LeaseClient<>(types, way.submitter(), way.reader()))).toList();
    List<LeaseClient<State>> caches = clients.subList(1, clients.size());
    run.show("warming up");
    latencies(plain, clients.get(0), caches);
    run.show("measuring");
    Row medians = latencies(plain, clients.get(0), caches).medians();
    return new Report().put("holders", holders.get()).put("tcp", tcp).put("medianNanos", medians)
        .list(medians, "request", "median ns");
  }

  private Way way(Run run, LocalCluster nodes, int leader) {
    if (!tcp) {
      Node node = nodes.node(leader);
      return new Way(node::submit, node::read);
    }
    SynodClient client = run.own(
        SynodClient.builder(Run.CLUSTER).nodes(List.of(nodes.addresses(leader).listen())).build());
    return new Way(client::submit, client::read);
  }

  private Samples latencies(
      TypedClient<State> plain, LeaseClient<State> writer, List<LeaseClient<State>> caches) {
    Samples nanos = new Samples();
    long start = System.nanoTime();
    do {
      long value = time(nanos, "read without a lease", 1, () -> plain.query(READ));
      time(nanos, "write without leases", 1, () -> plain.submit(new Counters.Add("free", 1)));
      time(nanos, "write of a LeaseClient, no holder", 1,
          () -> writer.submit(new Counters.Add("free", 1)));
      fill(caches);
      if (time(nanos, "cached read", CACHED_READS, () -> caches.get(0).query(READ)) != value) {
        throw new IllegalStateException("a cached read is not " + value);
      }
      time(nanos, "write with " + holders.get() + " holders", 1,
          () -> writer.submit(new Counters.Add(READ.name(), 1)));
      fill(caches);
      time(nanos, "the same by a TypedClient", 1,
          () -> plain.submit(new Counters.Add(READ.name(), 1)));
    } while (Run.secondsSince(start) < seconds.withFraction());
    return nanos;
  }

  private static void fill(List<LeaseClient<State>> caches) {
    caches.stream().map(cache -> cache.queryAsync(READ)).toList()
        .forEach(read -> read.toCompletableFuture().join());
  }

  /** Returns the mean of the results. */
  private static long time(Samples nanos, String what, int times, LongSupplier request) {
    long start = System.nanoTime();
    long sum = 0;
    for (int i = 0; i < times; i++) {
      sum += request.getAsLong();
    }
    nanos.add(what, (double) (System.nanoTime() - start) / times);
    return sum / times;
  }
}
