package io.synod.tools.bench;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Table;
import io.synod.server.cli.Tool;
import io.synod.server.command.OptionValues;
import io.synod.tools.bench.move.ReconfigurableSynod;
import io.synod.tools.bench.move.ReconfigurableSystem;
import io.synod.tools.bench.move.ReconfigurationBench;
import io.synod.tools.bench.move.ReconfigurationReport;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.bench.peers.ComparisonReport;
import io.synod.tools.bench.peers.Load;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.bench.scaling.ScalingCommand;
import io.synod.tools.bench.witness.WitnessCommand;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.StolenTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod bench}. Runs on the command line's thread and blocks it until the measurement ends.
 */
@Command(name = "bench", mixinStandardHelpOptions = true, sortOptions = false,
    subcommands = {ScalingCommand.class, WitnessCommand.class},
    description = {
      "Measures throughput and latency of a cluster in this process.",
      "The nodes use loopback TCP and default settings. A fixed number of commands is outstanding"
          + " all the",
      "time. Also measures one force to the disk and one loopback round trip on this machine: no",
      "durable replication can be faster than their sum.",
      ""},
    footer = {
      "",
      "cpuMicrosPerCommand is the processor time of the whole process: all nodes, sockets, files",
      "and the load itself.",
      "",
      "Example: synod bench --outstanding 1,1024 --seconds 10 --rounds 3 --json",
      "         synod bench --outstanding 1,64,1024 --parts latency.png",
      "         synod bench --move --seconds 10 --rounds 5",
      "         synod bench --peers --rounds 5",
      "         synod bench scaling",
      "         synod bench witness"})
public final class BenchCommand implements Tool {
  private static final int MAX_NODES = 9;
  private static final int MAX_OUTSTANDING = 1 << 16;
  private static final int MAX_PAYLOAD = 1 << 20;
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_ROUNDS = 100;
  private static final int MOVE_OUTSTANDING = 64;
  private static final int PAYLOAD = 128;
  private static final String ALL_PEERS = "all";
  private static final String NO_PEERS = "none";

  @Option(names = "--variant", paramLabel = "NAME",
      description = OptionValues.VARIANT_HELP + " (default: multi-paxos)")
  private String variant;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
      description = "number of nodes, 1 to 9 (default: ${DEFAULT-VALUE})")
  private int nodes;

  @Option(names = "--outstanding", paramLabel = "N", split = ",",
      description = "commands outstanding in total; several numbers are measured one after the"
          + " other (default: 1,1024; with --move 64)")
  private List<Integer> outstanding;

  @Option(names = "--payload", paramLabel = "B",
      description = "bytes of a command (default: 128)")
  private Integer payload;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "5",
      description = "seconds of each measurement; the load first runs for a third of this time, at"
          + " least 1 s, to warm up (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--durable", arity = "1", paramLabel = "true|false", defaultValue = "true",
      description = "true: force to disk before acknowledging; false: keep in memory; other"
          + " systems write their files without a force (default: ${DEFAULT-VALUE})")
  private boolean durable;

  @Option(names = "--rounds", paramLabel = "R", defaultValue = "1",
      description = "number of measurements; the result is the median (default: ${DEFAULT-VALUE})")
  private int rounds;

  @Option(names = "--via", paramLabel = "node|client", defaultValue = "node",
      description = "node: submit at the leader's node in this process; client: through the Java"
          + " client over TCP (default: ${DEFAULT-VALUE})")
  private BenchPlan.Via via;

  @Option(names = "--reads",
      description = "measures linearizable reads at the leader's node instead of commands")
  private boolean reads;

  @Option(names = "--recovery",
      description = "also measures the restart of a node from its files and the failover after a"
          + " killed leader")
  private boolean recovery;

  @Option(names = "--parts", paramLabel = "FILE",
      description = "also measures how long a command waits for the queue, the batch, the disk, the"
          + " network and the state machine, and draws a chart into this file")
  private Path parts;

  @Option(names = "--move",
      description = "starts twice as many nodes. Each round moves the votes to the new nodes and"
          + " back, under load at the old leader's node. Measures the longest gap between"
          + " two answers and the throughput in --seconds before, during and after the change")
  private boolean move;

  @Option(names = "--peers", paramLabel = "LIST", split = ",", arity = "0..1",
      defaultValue = NO_PEERS, fallbackValue = ALL_PEERS,
      description = "also measures other systems, each in its own process: the named ones, or all"
          + " of apps/benchmarks/. Without --outstanding and --payload, under six loads;"
          + " with --move,"
          + " the systems on the class path")
  private List<String> peers;

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "bench-peers.png",
      description = "file for the chart of --peers (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Option(names = "--directory", paramLabel = "DIR",
      description = "where the nodes keep their files; they are deleted at the end (default: the"
          + " system's temporary directory)")
  private Path parent;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  private final NodeStarter starter;

  /** Uses real nodes. */
  public BenchCommand() {
    this(new SynodStarter());
  }

  BenchCommand(NodeStarter starter) {
    this.starter = starter;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Load> loads = loads();
    check();
    NodeLogs.errorsOnly();
    Path directory = Directories.temporary("--directory", parent, "synod-bench-");
    BenchPlan plan = new BenchPlan(
        variant, nodes, outstanding, payload, seconds, rounds, durable, via, reads, directory);
    StolenTime start = StolenTime.now();
    try (Progress progress = Progress.onTerminal(false)) {
      boolean measured = move ? move(plan, progress)
          : hasPeers() ? compare(loads, plan, progress) : measure(plan, progress);
      if (!json) {
        spec.commandLine().getOut().println(StolenTime.now().describeSince(start));
      }
      return measured ? ExitCodes.DONE : ExitCodes.FAILED;
    } finally {
      Directories.delete(directory);
    }
  }

  /** The loads to measure. Also sets the defaults of missing options. */
  private List<Load> loads() {
    boolean usual = outstanding == null && payload == null;
    if (outstanding == null) {
      outstanding = move ? List.of(MOVE_OUTSTANDING) : List.of(1, 1_024);
    }
    payload = payload == null ? PAYLOAD : payload;
    return usual ? Load.USUAL : outstanding.stream().map(n -> new Load(n, payload)).toList();
  }

  private boolean hasPeers() {
    return !peers.equals(List.of(NO_PEERS));
  }

  private boolean compare(List<Load> loads, BenchPlan plan, Progress progress)
      throws IOException, InterruptedException {
    Comparison comparison = new Comparison(peers.equals(List.of(ALL_PEERS)) ? List.of() : peers,
        new Setup(nodes, plan.directory(), durable), plan.keys(), seconds);
    comparison.run(loads, rounds, progress);
    progress.close();
    ComparisonReport report = new ComparisonReport(comparison.medians(), durable);
    report.draw(plot);
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("results", report.fields()).print(out);
    } else {
      report.print(out);
      out.println();
      out.println("chart: " + plot);
      out.flush();
    }
    return true;
  }

  private boolean measure(BenchPlan plan, Progress progress)
      throws IOException, InterruptedException {
    LatencyParts latency = new LatencyParts();
    BenchRun run = new BenchRun(
        plan, parts == null ? starter : new SynodStarter(latency), latency, progress);
    run.run(recovery);
    progress.close();
    print(run);
    if (parts != null) {
      latency.draw(parts);
      if (!json) {
        latency.table().print(spec.commandLine().getOut());
      }
    }
    return run.results().stream().allMatch(BenchResult::measured);
  }

  private boolean move(BenchPlan plan, Progress progress)
      throws IOException, InterruptedException {
    List<ReconfigurationReport> reports =
        new ReconfigurationBench(plan, systems(plan), progress).run();
    progress.close();
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("results", reports.stream().map(ReconfigurationReport::fields).toList())
          .print(out);
    } else {
      reports.forEach(report -> report.print(out));
    }
    return reports.stream().allMatch(ReconfigurationReport::measured);
  }

  /** This build, and the systems with these names on the class path. */
  private List<ReconfigurableSystem.Provider> systems(BenchPlan plan) {
    List<ReconfigurableSystem.Provider> systems = new ArrayList<>();
    systems.add(ReconfigurableSynod.provider(plan, starter));
    if (hasPeers()) {
      peers.forEach(
          name -> systems.add(ServiceLoader.load(ReconfigurableSystem.Provider.class).stream()
          .map(ServiceLoader.Provider::get).filter(p -> p.name().equals(name)).findFirst()
          .orElseThrow(() -> notHere(name))));
    }
    return systems;
  }

  private static CommandFailedException notHere(String name) {
    return CommandFailedException.usage("--peers " + name + ": this system is not on the class"
        + " path; omit --peers or give 'none', or build the system as apps/benchmarks/ says");
  }

  private void check() {
    if (variant != null && OptionValues.variant(variant).keepsRegisters()) {
      throw CommandFailedException.usage("--variant " + variant + ": it has no commands to measure;"
          + " 'synod demo --variant " + variant + "' measures its reads and writes");
    }
    range("--nodes", nodes, MAX_NODES);
    outstanding.forEach(n -> range("--outstanding", n, MAX_OUTSTANDING));
    range("--payload", payload, MAX_PAYLOAD);
    range("--seconds", seconds, MAX_SECONDS);
    range("--rounds", rounds, MAX_ROUNDS);
    if (recovery && (nodes < 3 || !durable)) {
      throw CommandFailedException.usage(
          "--recovery needs --durable true and at least --nodes 3");
    }
    if (move && (outstanding.size() > 1 || recovery || via == BenchPlan.Via.client)) {
      throw CommandFailedException.usage(
          "--move allows only one number for --outstanding, and neither --recovery nor --via"
              + " client");
    }
    if (reads && (move || hasPeers() || via == BenchPlan.Via.client)) {
      throw CommandFailedException.usage("--reads cannot be combined with --move, --peers or --via"
          + " client");
    }
    if (parts != null && (move || hasPeers() || reads)) {
      throw CommandFailedException.usage("--parts cannot be combined with --move, --peers or"
          + " --reads");
    }
    if (!move && hasPeers() && (recovery || via == BenchPlan.Via.client)) {
      throw CommandFailedException.usage(
          "--peers cannot be combined with --recovery or --via client");
    }
  }

  private static void range(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw CommandFailedException.usage(
          option + " " + value + ": expected a number from 1 to " + most);
    }
  }

  private void print(BenchRun run) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      line(run).print(out);
      return;
    }
    Table table = new Table("system", "durable", "outstanding", "payload", "commands/s",
        "p50 µs", "p99 µs", "p99.9 µs", "cpu µs", "failed");
    run.results().forEach(result -> table.row(result.cells()));
    table.print(out);
    out.printf("one force %.1f µs, one loopback round trip %.1f µs, the simplest replication of one"
        + " command %.1f µs (medians)%n", run.limits().forceMicros(),
        run.limits().roundTripMicros(), run.limits().replicationMicros());
    run.ratio().ifPresent(ratio -> out.println(
        "the median at 1 outstanding is " + ratio + " times a force and a round trip"));
    run.recovery().ifPresent(r -> out.printf(
        "restart: %,d commands in %,d ms, %,d/s; leader killed: new answers after %,d ms%n",
        r.commands(), r.replayMillis(), r.commandsPerSecond(), r.failoverMillis()));
    out.flush();
  }

  private static JsonLine line(BenchRun run) {
    JsonLine line = new JsonLine()
        .put("results", run.results().stream().map(BenchResult::fields).toList())
        .put("forceMicros", run.limits().forceMicros())
        .put("roundTripMicros", run.limits().roundTripMicros())
        .put("replicationMicros", run.limits().replicationMicros())
        .put("ratioToForceAndRoundTrip", run.ratio().orElse(null));
    run.recovery().ifPresent(r -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("commands", r.commands());
      fields.put("replayMillis", r.replayMillis());
      fields.put("commandsPerSecond", r.commandsPerSecond());
      fields.put("failoverMillis", r.failoverMillis());
      line.put("recovery", fields);
    });
    return line;
  }
}
