package io.synod.tools.bench.leases;

import io.synod.api.node.Node;
import io.synod.client.SynodClient;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Table;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.report.Numbers;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.Leases;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod bench leases}. Blocks until the measurements end. */
@Command(name = "leases", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Measures reads and writes with and without leases, in turn.",
      "Three nodes run in this process, and all clients call the leader.", ""},
    footer = {"", "Example: synod bench leases --holders 10"})
public final class LeasesCommand implements Callable<Integer> {
  private static final int MAX_HOLDERS = 1_000;
  private static final int MAX_SECONDS = 3_600;
  private static final int CACHED_READS = 1_000;
  private static final Counters.Value READ = new Counters.Value("leased");

  @Option(names = "--holders", paramLabel = "N", defaultValue = "10",
      description = "clients that have cached the key (default: ${DEFAULT-VALUE})")
  private int holders;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "20",
      description = "duration of the warm-up, and of the measurement (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--tcp",
      description = "gives each client a connection of its own, instead of calling the node")
  private boolean tcp;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  private final Map<String, List<Long>> nanos = new LinkedHashMap<>();

  record State(Counters counters, Leases leases) implements Counters.In, Leases.In {}

  private record Way(TypedClient.Submitter submitter, TypedClient.Reader reader, Runnable close) {}

  private final Types<State> types =
      Types.of(1, State.class).addAll(100, Counters.TYPES).addAll(200, Leases.TYPES);

  @Override
  public Integer call() throws Exception {
    if (holders < 1 || holders > MAX_HOLDERS || seconds < 1 || seconds > MAX_SECONDS) {
      throw CommandFailedException.usage(
          "expected 1 to " + MAX_HOLDERS + " --holders, and 1 to " + MAX_SECONDS + " --seconds");
    }
    NodeLogs.errorsOnly();
    Path directory = Directories.temporary("synod-leases-");
    try (Progress progress = Progress.onTerminal(false);
        LocalCluster nodes = new LocalCluster("bench", 3, 0, directory, Map.of(),
            () -> new TypedStateMachine<>(types, new State(new Counters(), new Leases())),
            new SynodStarter())) {
      nodes.start();
      int leader = nodes.awaitLeader();
      List<Way> ways = Stream.generate(() -> way(nodes, leader)).limit(1L + holders).toList();
      TypedClient<State> plain =
          new TypedClient<>(types, ways.get(0).submitter(), ways.get(0).reader());
      List<LeaseClient<State>> clients = ways.stream()
          .map(way -> new LeaseClient<>(types, way.submitter(), way.reader())).toList();
      try {
        for (String phase : List.of("warming up", "measuring")) {
          progress.show(phase);
          nanos.clear();
          measure(plain, clients.get(0), clients.subList(1, clients.size()));
        }
      } finally {
        clients.forEach(LeaseClient::close);
        ways.forEach(way -> way.close().run());
      }
    } finally {
      Directories.delete(directory);
    }
    print(spec.commandLine().getOut());
    return ExitCodes.DONE;
  }

  private Way way(LocalCluster nodes, int leader) {
    if (!tcp) {
      Node node = nodes.node(leader);
      return new Way(node::submit, node::read, () -> {});
    }
    SynodClient client =
        SynodClient.builder("bench").nodes(List.of(nodes.addresses(leader).listen())).build();
    return new Way(client::submit, client::read, client::close);
  }

  private void measure(
      TypedClient<State> plain, LeaseClient<State> writer, List<LeaseClient<State>> caches) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    do {
      long value = time("read without a lease", 1, () -> plain.query(READ));
      time("write without leases", 1, () -> plain.submit(new Counters.Add("free", 1)));
      time("write of a LeaseClient, no holder", 1,
          () -> writer.submit(new Counters.Add("free", 1)));
      fill(caches);
      if (time("cached read", CACHED_READS, () -> caches.get(0).query(READ)) != value) {
        throw new IllegalStateException("a cached read is not " + value);
      }
      time("write with " + holders + " holders", 1,
          () -> writer.submit(new Counters.Add(READ.name(), 1)));
      fill(caches);
      time("the same by a TypedClient", 1, () -> plain.submit(new Counters.Add(READ.name(), 1)));
    } while (System.nanoTime() - end < 0);
  }

  private static void fill(List<LeaseClient<State>> caches) {
    caches.stream().map(cache -> cache.queryAsync(READ)).toList()
        .forEach(read -> read.toCompletableFuture().join());
  }

  /** Returns the mean of the results. */
  private long time(String what, int times, LongSupplier request) {
    long start = System.nanoTime();
    long sum = 0;
    for (int i = 0; i < times; i++) {
      sum += request.getAsLong();
    }
    nanos.computeIfAbsent(what, same -> new ArrayList<>()).add((System.nanoTime() - start) / times);
    return sum / times;
  }

  private void print(PrintWriter out) {
    Map<String, Long> medians = new LinkedHashMap<>();
    nanos.forEach((what, values) -> medians.put(what, Math.round(Numbers.median(values))));
    Table table = new Table("request", "median ns");
    medians.forEach((what, median) -> table.row(what, Numbers.whole(median)));
    table.print(out);
    if (json) {
      new JsonLine().put("holders", holders).put("tcp", tcp).put("medianNanos", medians).print(out);
    }
    out.flush();
  }
}
