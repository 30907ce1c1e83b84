package io.synod.tools.bench;

import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Tool;
import io.synod.server.command.OptionValues;
import io.synod.tools.bench.commit.CommitCommand;
import io.synod.tools.bench.disk.DiskCommand;
import io.synod.tools.bench.failover.FailoverBench;
import io.synod.tools.bench.failover.FailoverReport;
import io.synod.tools.bench.groups.GroupsCommand;
import io.synod.tools.bench.leases.LeasesCommand;
import io.synod.tools.bench.move.ReconfigurableSynod;
import io.synod.tools.bench.move.ReconfigurableSystem;
import io.synod.tools.bench.move.ReconfigurationBench;
import io.synod.tools.bench.move.ReconfigurationReport;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.bench.peers.ComparisonReport;
import io.synod.tools.bench.peers.Load;
import io.synod.tools.bench.peers.Setup;
import io.synod.tools.bench.redis.RedisBench;
import io.synod.tools.bench.redis.RedisReport;
import io.synod.tools.bench.scaling.ScalingCommand;
import io.synod.tools.bench.witness.WitnessCommand;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.StolenTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod bench}. Runs on the command line's thread and blocks it until the measurement ends.
 */
@Command(name = "bench", mixinStandardHelpOptions = true, sortOptions = false,
    subcommands = {
      ScalingCommand.class, WitnessCommand.class, DiskCommand.class, GroupsCommand.class,
      LeasesCommand.class, CommitCommand.class},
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
      "         synod bench --via client --tls --baseline",
      "         synod bench --delay 40 --think 80 --outstanding 1,20",
      "         synod bench --nodes 5 --bandwidth 100 --payload 65536 --outstanding 64 --chain",
      "         synod bench --failover --variant cheap-paxos",
      "         synod bench --move --seconds 10 --rounds 5",
      "         synod bench --peers --rounds 5",
      "         synod bench disk",
      "         synod bench groups",
      "         synod bench scaling",
      "         synod bench witness"})
public final class BenchCommand implements Tool {
  private static final int MAX_NODES = 9;
  private static final int MAX_OUTSTANDING = 1 << 16;
  private static final int MAX_PAYLOAD = 1 << 20;
  private static final int MAX_SECONDS = 3_600;
  private static final int MAX_ROUNDS = 100;
  private static final int MAX_MILLIS = 1_000;
  private static final int MAX_MEGABITS = 10_000;
  private static final int MOVE_OUTSTANDING = 64;
  private static final int REDIS_CLIENTS = 50;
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
          + " other (default: 1,1024; with --move and --failover 64; with --via redis 50)")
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

  @Option(names = "--via", paramLabel = "node|client|redis", defaultValue = "node",
      description = "node: submit at the leader's node in this process; client: through the Java"
          + " client over TCP, at a follower, or with --peers at the leader; redis: SET by"
          + " redis-benchmark at the leader, with a process for each node"
          + " (default: ${DEFAULT-VALUE})")
  private BenchPlan.Via via;

  @Option(names = "--tls", description = "all connections use TLS, with new certificates")
  private boolean tls;

  @Option(names = "--baseline",
      description = "each round also measures at the leader's node without TLS and without a"
          + " chain; with --via redis, one redis-server")
  private boolean baseline;

  @Option(names = "--delay", paramLabel = "MS", defaultValue = "0",
      description = "adds this round trip between two members, in milliseconds")
  private int delay;

  @Option(names = "--bandwidth", paramLabel = "MBIT",
      description = "limits what each node sends to all other nodes together, in Mbit/s")
  private Integer bandwidth;

  @Option(names = "--chain", description = "acceptors pass the values on: synod.phase2 = chain")
  private boolean chain;

  @Option(names = "--think", paramLabel = "MS", defaultValue = "0",
      description = "each caller pauses before its next command, for so many milliseconds on"
          + " average")
  private int think;

  @Option(names = "--failover",
      description = "starts a process for each node. Each round kills the leader and another"
          + " member with SIGKILL, and silences them with SIGSTOP. Measures the longest gap"
          + " between two answers at a node that stays")
  private boolean failover;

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
      description = "starts twice as many nodes, each in its own process. Each round moves the"
          + " votes to the new nodes and back, under load at all nodes. Measures the longest gap"
          + " between two answers and the throughput in --seconds before, during and after the"
          + " change")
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
        variant, nodes, outstanding, payload, seconds, rounds, durable,
        new Deployment(via == BenchPlan.Via.client, tls, delay, think), reads, chain,
        bandwidth == null ? 0 : bandwidth, directory);
    StolenTime start = StolenTime.now();
    try (Progress progress = Progress.onTerminal(false)) {
      boolean measured = move ? move(plan, progress) : failover ? failover(plan, progress)
          : via == BenchPlan.Via.redis ? redis(plan, progress)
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
      outstanding = move || failover ? List.of(MOVE_OUTSTANDING)
          : via == BenchPlan.Via.redis ? List.of(REDIS_CLIENTS) : List.of(1, 1_024);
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
        new Setup(nodes, plan.directory(), durable, plan.deployment()), plan.keys(), seconds);
    comparison.run(loads, rounds, progress);
    progress.close();
    ComparisonReport report = new ComparisonReport(comparison.medians(), durable);
    report.draw(plot);
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("results", report.fields()).put("leftOut", comparison.leftOut())
          .print(out);
    } else {
      report.print(out);
      out.println();
      comparison.leftOut().forEach((name, why) -> out.println(name + " is left out: " + why));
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
    run.run(baseline, recovery);
    progress.close();
    if (json) {
      new BenchReport(run).json().print(spec.commandLine().getOut());
    } else {
      new BenchReport(run).print(spec.commandLine().getOut());
    }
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

  private boolean failover(BenchPlan plan, Progress progress)
      throws IOException, InterruptedException {
    FailoverReport report = new FailoverBench(plan, progress).run();
    progress.close();
    if (json) {
      new JsonLine().put("results", report.fields()).print(spec.commandLine().getOut());
    } else {
      report.print(spec.commandLine().getOut());
    }
    return true;
  }

  private boolean redis(BenchPlan plan, Progress progress)
      throws IOException, InterruptedException {
    RedisReport report = new RedisBench(plan, progress).run(baseline);
    progress.close();
    if (json) {
      new JsonLine().put("results", report.fields()).print(spec.commandLine().getOut());
    } else {
      report.print(spec.commandLine().getOut());
    }
    return true;
  }

  /** This build, and the systems with these names on the class path. */
  private List<ReconfigurableSystem.Provider> systems(BenchPlan plan) {
    List<ReconfigurableSystem.Provider> systems = new ArrayList<>();
    systems.add(ReconfigurableSynod.provider(plan));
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
    if (delay < 0 || delay > MAX_MILLIS || think < 0 || think > MAX_MILLIS) {
      throw CommandFailedException.usage(
          "--delay and --think: expected a number from 0 to " + MAX_MILLIS);
    }
    checkCombinations();
  }

  private void checkCombinations() {
    Set<String> given = new TreeSet<>(Set.of("--via " + via));
    Map.of("--tls", tls, "--delay", delay > 0, "--think", think > 0, "--baseline", baseline,
        "--failover", failover, "--reads", reads, "--recovery", recovery, "--parts", parts != null,
        "--move", move, "--peers", hasPeers())
        .forEach((option, set) -> given.addAll(set ? Set.of(option) : Set.of()));
    if (bandwidth != null) {
      range("--bandwidth", bandwidth, MAX_MEGABITS);
      given.add("--bandwidth");
    }
    Combinations.check(given);
    if (outstanding.size() > 1 && (move || failover || via == BenchPlan.Via.redis)) {
      throw CommandFailedException.usage(
          "--move, --failover and --via redis allow only one number for --outstanding");
    }
    if (failover && (nodes < 2 || !durable)) {
      throw CommandFailedException.usage("--failover needs --durable true and at least --nodes 2");
    }
    if (recovery && (nodes < 3 || !durable)) {
      throw CommandFailedException.usage("--recovery needs --durable true and at least --nodes 3");
    }
    if (baseline && !tls && !chain && via == BenchPlan.Via.node) {
      throw CommandFailedException.usage(
          "--baseline needs --tls, --chain, --via client or --via redis");
    }
  }

  private static void range(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw CommandFailedException.usage(
          option + " " + value + ": expected a number from 1 to " + most);
    }
  }
}
