package io.synod.tools.bench;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Tool;
import io.synod.commands.node.OptionValues;
import io.synod.commands.site.SiteLayout;
import io.synod.commands.site.SiteOptions;
import io.synod.tools.bench.disk.DiskCommand;
import io.synod.tools.bench.groups.GroupsCommand;
import io.synod.tools.bench.move.ReconfigurableSynod;
import io.synod.tools.bench.move.ReconfigurableSystem;
import io.synod.tools.bench.move.ReconfigurationBench;
import io.synod.tools.bench.peers.Comparison;
import io.synod.tools.bench.peers.ComparisonReport;
import io.synod.tools.bench.peers.Load;
import io.synod.tools.bench.scaling.ScalingCommand;
import io.synod.tools.bench.typed.TypedBench;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.MachineDelays;
import io.synod.tools.scenario.DirectoryOption;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Scenario;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
      "time. Also measures one fsync and one loopback round trip on this machine: no",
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
      "         synod bench --sites eu=3,us=3,ap=3 --round-trips 60ms --baseline"
          + " --variant multi-paxos+sites:write=eu/majority",
      "         synod bench --nodes 5 --bandwidth 100 --payload 65536 --outstanding 64 --chain",
      "         synod bench --typed 100000,1000000 --seconds 20",
      "         synod bench --failover --variant cheap-paxos",
      "         synod bench --move --seconds 10 --rounds 5",
      "         synod bench --peers --rounds 5",
      "         synod bench --peers jgroups-1.1 --threads 200 --rate 1000,10000,100000",
      "         synod bench --peers jraft --rate 1000 --follower-stalls 200",
      "         synod bench disk",
      "         synod bench groups",
      "         synod bench scaling",
      "         synod bench witness"})
public final class BenchCommand implements Tool {
  private static final int MAX_OUTSTANDING = 1 << 16;
  private static final int MAX_THREADS = 4_096;
  private static final int MAX_RATE = 10_000_000;
  private static final int MAX_PAYLOAD = 1 << 20;
  private static final int MAX_ENTRIES = 20_000_000;
  private static final int MAX_MILLIS = 1_000;
  private static final int MAX_IN_SITES = 27;
  private static final int MAX_MEGABITS = 10_000;
  private static final int MOVE_OUTSTANDING = 64;
  private static final int REDIS_CLIENTS = 50;
  private static final int PAYLOAD = 128;
  private static final String ALL_PEERS = "all";
  private static final String NO_PEERS = "none";

  @Option(names = "--variant", paramLabel = "NAME",
      description = OptionValues.VARIANT_HELP + " (default: multi-paxos)")
  private String variant;

  @Mixin
  private final NumberOption nodes = NumberOption.nodes(1);

  @Option(names = "--outstanding", paramLabel = "N", split = ",",
      description = "commands outstanding in total; several numbers are measured one after the"
          + " other (default: 1,1024; with --move and --failover 64; with --via redis 50; with"
          + " --typed 1024)")
  private List<Integer> outstanding;

  @Option(names = "--threads", paramLabel = "N", split = ",",
      description = "so many threads each send a command and block until its answer; measured as"
          + " with --peers, after the loads of --outstanding if that is given")
  private List<Integer> threads = List.of();

  @Option(names = "--rate", paramLabel = "N", split = ",",
      description = "so many commands a second arrive at random times, and each is timed from when"
          + " it was due; measured as with --peers, after the other loads, from the lowest rate up"
          + " to overload")
  private List<Integer> rates = List.of();

  @Option(names = "--apply-wait", paramLabel = "MS", defaultValue = "0",
      description = "with --peers, --threads or --rate: each state machine waits so many"
          + " milliseconds for each command")
  private int applyWait;

  @Option(names = "--follower-stalls", paramLabel = "MS", defaultValue = "0",
      description = "with --peers, --threads or --rate: the state machine of each follower stalls"
          + " for so many milliseconds at random, a third of the time")
  private int stalls;

  @Option(names = "--payload", paramLabel = "B",
      description = "bytes of a command (default: 128)")
  private Integer payload;

  @Mixin
  private final NumberOption seconds = NumberOption.seconds(5, "seconds of each measurement; the"
      + " load first runs for a third of this time, at least 1 s, to warm up. Less than a second"
      + " only tries the benchmark").orTrial();

  @Mixin
  private final NumberOption warmUp = new NumberOption("--warm-up", "S", 120, "with --peers,"
      + " --threads or --rate: each system first runs until its throughput is stable, for at most"
      + " so many seconds, and again under each load, for at most a quarter of them")
      .range(0, NumberOption.MAX_SECONDS);

  @Option(names = "--durable", arity = "1", paramLabel = "true|false", defaultValue = "true",
      description = "true: fsync before acknowledging; false: keep in memory; other"
          + " systems write their files without an fsync (default: ${DEFAULT-VALUE})")
  private boolean durable;

  @Mixin
  private final NumberOption rounds = NumberOption.rounds(1);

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
          + " chain; with --via redis, one redis-server; with --sites, multi-paxos")
  private boolean baseline;

  @Option(names = "--delay", paramLabel = "MS", defaultValue = "0",
      description = "adds this round trip between two members, in milliseconds")
  private int delay;

  @Mixin
  private final SiteOptions sites = new SiteOptions();

  @Spec
  private CommandSpec spec;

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

  @Option(names = "--typed", paramLabel = "ENTRIES", split = ",",
      description = "compares a typed state machine with one for bytes. Both keep a map with so"
          + " many entries, and take snapshots; several numbers are measured one after the other")
  private List<Integer> typed = List.of();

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
          + " of apps/benchmarks/; 'synod' names no other. The load has its own thread. Without"
          + " --outstanding, --threads, --rate and --payload, under six loads; with --move, the"
          + " systems on the class path")
  private List<String> peers;

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "bench-peers.png",
      description = "file for the chart of --peers (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Option(names = "--curve", paramLabel = "FILE", defaultValue = "bench-latency.png",
      description = "file for the chart of latency against --rate (default: ${DEFAULT-VALUE})")
  private Path curve;

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Override
  public Integer call() throws Exception {
    List<Load> loads = checkedLoads();
    SiteLayout layout = sites.layout(spec, MAX_IN_SITES);
    BenchPlan plan = new BenchPlan(variant, layout.isEmpty() ? nodes.get() : layout.sites().size(),
        outstanding, payload, seconds.millis(), rounds.get(), durable,
        new Deployment(via == BenchPlan.Via.client, tls, delay, think), reads, chain,
        bandwidth == null ? 0 : bandwidth, layout);
    return runner.run(directory, scenario(plan, loads));
  }

  /** Refuses options that do not fit together. */
  List<Load> checkedLoads() {
    List<Load> loads = loads();
    check();
    return loads;
  }

  private Scenario scenario(BenchPlan plan, List<Load> loads) throws IOException {
    if (move) {
      return new ReconfigurationBench(plan, systems(plan))::measure;
    } else if (failover) {
      return new FailoverBench(plan)::measure;
    } else if (!typed.isEmpty()) {
      return new TypedBench(plan, typed)::measure;
    } else if (via == BenchPlan.Via.redis) {
      return new RedisBench(plan, baseline)::measure;
    } else if (hasPeers() || hasThreadsOrRates()) {
      Collection<String> names = !hasPeers() ? List.of()
          : peers.equals(List.of(ALL_PEERS)) ? Comparison.built().keySet() : peers;
      return new Comparison(plan, names, loads, new MachineDelays(applyWait, stalls),
          warmUp.millis(), new ComparisonReport(durable, plot, curve), runner.err())::measure;
    }
    return new ThroughputBench(plan, baseline, recovery, Optional.ofNullable(parts))::measure;
  }

  /** The loads to measure. Also sets the defaults of missing options. */
  private List<Load> loads() {
    boolean usual = outstanding == null && payload == null && !hasThreadsOrRates();
    if (outstanding == null) {
      outstanding = hasThreadsOrRates() ? List.of()
          : move || failover ? List.of(MOVE_OUTSTANDING)
          : via == BenchPlan.Via.redis ? List.of(REDIS_CLIENTS)
          : typed.isEmpty() ? List.of(1, 1_024) : List.of(1_024);
    }
    payload = payload == null ? PAYLOAD : payload;
    return usual ? Load.USUAL : Load.all(outstanding, threads, rates, payload);
  }

  private boolean hasThreadsOrRates() {
    return !threads.isEmpty() || !rates.isEmpty();
  }

  private boolean hasPeers() {
    return !peers.equals(List.of(NO_PEERS));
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
    outstanding.forEach(n -> NumberOption.check("--outstanding", n, 1, MAX_OUTSTANDING));
    NumberOption.check("--payload", payload, 1, MAX_PAYLOAD);
    if (delay < 0 || delay > MAX_MILLIS || think < 0 || think > MAX_MILLIS) {
      throw CommandFailedException.usage(
          "--delay and --think: expected a number from 0 to " + MAX_MILLIS);
    }
    NumberOption.check("--apply-wait", applyWait, 0, MAX_MILLIS);
    NumberOption.check("--follower-stalls", stalls, 0, MAX_MILLIS);
    if (applyWait + stalls > 0 && (move || !hasPeers() && !hasThreadsOrRates())) {
      throw CommandFailedException.usage(
          "--apply-wait and --follower-stalls need --peers, --threads or --rate, and no --move");
    }
    checkCombinations();
  }

  private void checkCombinations() {
    Set<String> given = new TreeSet<>(Set.of("--via " + via));
    Map.of("--tls", tls, "--delay", delay > 0, "--think", think > 0, "--baseline", baseline,
        "--failover", failover, "--reads", reads, "--recovery", recovery, "--parts", parts != null,
        "--move", move, "--peers", hasPeers())
        .forEach((option, set) -> given.addAll(set ? Set.of(option) : Set.of()));
    if (sites.hasSites()) {
      given.add("--sites");
    }
    if (bandwidth != null) {
      NumberOption.check("--bandwidth", bandwidth, 1, MAX_MEGABITS);
      given.add("--bandwidth");
    }
    for (int entries : typed) {
      NumberOption.check("--typed", entries, 1, MAX_ENTRIES);
      given.add("--typed");
    }
    for (int number : threads) {
      NumberOption.check("--threads", number, 1, MAX_THREADS);
      given.add("--threads");
    }
    for (int rate : rates) {
      NumberOption.check("--rate", rate, 1, MAX_RATE);
      given.add("--rate");
    }
    Combinations.check(given);
    if (outstanding.size() > 1
        && (move || failover || via == BenchPlan.Via.redis || !typed.isEmpty())) {
      throw CommandFailedException.usage(
          "--typed, --move, --failover and --via redis allow only one number for --outstanding");
    }
    if (failover && (nodes.get() < 2 || !durable)) {
      throw CommandFailedException.usage("--failover needs --durable true and at least --nodes 2");
    }
    if (recovery && (nodes.get() < 3 || !durable)) {
      throw CommandFailedException.usage("--recovery needs --durable true and at least --nodes 3");
    }
    if (baseline && !tls && !chain && !sites.hasSites() && via == BenchPlan.Via.node) {
      throw CommandFailedException.usage(
          "--baseline needs --tls, --chain, --sites, --via client or --via redis");
    }
  }
}
