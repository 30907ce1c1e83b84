package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.message.HostMessage;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.host.HostSettings;
import io.synod.host.directory.GroupEntry;
import io.synod.host.journal.SharedJournal;
import io.synod.testkit.simulator.SimulatedProgram;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import io.synod.testkit.trace.TraceRecorder;
import io.synod.testkit.trace.WorldObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The hosts and groups of one run, the network between them, and what all of them share. */
final class HostWorld implements SimulatedNetwork.Receiver, WorldObserver {
  private static final int SPANS = 4;

  final EventSimulator simulator;
  final HostOptions options;
  final HostAlteration alteration;
  final Findings findings;
  final FaultCounts counts = new FaultCounts();
  final DiskFaults disks = new DiskFaults(counts);
  final NetworkFaults links;
  final SimulatedNetwork network;
  final MessageCodec codec;
  final SeededRandom pace;
  final Settings settings;
  final SharedJournal.Limits journalLimits;
  final GroupVariants shapes;
  final SimulationOptions run;
  final Optional<SimulatedProgram> program;
  final Application application;

  /** That of each group; empty if there are no clients. */
  final Optional<Workload.Load> load;

  final WatchedMaster master = new WatchedMaster(this);

  /** The last one is not started at first. */
  final List<SimulatedHost> hosts = new ArrayList<>();

  /** By generation, with the master and those that are deleted. */
  final SortedMap<Long, SimulatedGroup> groups = new TreeMap<>();

  private final Map<NodeId, SimulatedHost> byName = new HashMap<>();
  private Optional<GroupTrace> trace = Optional.empty();
  private Tap tap = (from, to, message) -> {};
  private Consumer<SimulatedGroup> onGroup = group -> {};

  /** Sees each message that a host sends. */
  interface Tap {
    void sent(SimulatedHost from, SimulatedHost to, HostMessage message);
  }

  HostWorld(SimulationOptions run, HostOptions options, Settings settings, int founders,
      Optional<Workload.Load> load) {
    this.simulator = new EventSimulator(run.seed());
    simulator.observer(this);
    this.options = options;
    this.settings = settings;
    this.load = load;
    this.alteration =
        options.alteration() instanceof HostAlteration own ? own : HostAlteration.SOUND;
    this.findings = new Findings(simulator);
    this.links = new NetworkFaults(options.hosts() + 1, counts);
    this.codec = run.codec().get();
    this.network = new SimulatedNetwork(simulator, options.hosts() + 1, codec, links, this);
    this.pace = simulator.stream("pace");
    long limit = settings.get(HostSettings.JOURNAL_BYTES) / (1 + pace.nextInt(8));
    this.journalLimits = new SharedJournal.Limits(limit, limit / SPANS);
    this.shapes =
        new GroupVariants(run.variant(), options.variants(), simulator.stream("settings"));
    this.run = run;
    this.program = run.newProgram();
    this.application = program.map(SimulatedProgram::application)
        .orElseGet(() -> run.application().apply(17 + pace.nextInt(200)));
    SortedMap<NodeId, PeerAddress> first = new TreeMap<>();
    IntStream.range(0, founders).forEach(i -> first.put(name(i), address(name(i))));
    for (int i = 0; i <= options.hosts(); i++) {
      hosts.add(new SimulatedHost(this, i, first));
      byName.put(name(i), hosts.get(i));
    }
  }

  static NodeId name(int index) {
    return NodeId.of("h" + (index + 1));
  }

  static PeerAddress address(NodeId host) {
    return Addresses.of(host);
  }

  SimulatedHost host(NodeId name) {
    return byName.get(name);
  }

  /** The hosts that the run begins with. */
  List<SimulatedHost> firstHosts() {
    return hosts.subList(0, options.hosts());
  }

  List<RunningHost> running() {
    return hosts.stream().flatMap(host -> host.running().stream()).toList();
  }

  /** The group of that entry, which begins its life here when it is first seen. */
  SimulatedGroup group(GroupEntry entry) {
    if (!groups.containsKey(entry.id().generation())) {
      SimulatedGroup group = new SimulatedGroup(this, entry);
      groups.put(entry.id().generation(), group);
      onGroup.accept(group);
    }
    return groups.get(entry.id().generation());
  }

  void onGroup(Consumer<SimulatedGroup> listener) {
    onGroup = onGroup.andThen(listener);
  }

  void tap(Tap other) {
    Tap before = tap;
    tap = (from, to, message) -> {
      before.sent(from, to, message);
      other.sent(from, to, message);
    };
  }

  void sent(SimulatedHost from, NodeId to, HostMessage message) {
    tap.sent(from, host(to), message);
  }

  @Override
  public void arrived(int from, int to, byte[] bytes) {
    hosts.get(to).running()
        .ifPresent(host -> host.arrived(hosts.get(from).name(), network.decode(bytes)));
  }

  @Override
  public void arrivedFromOutside(NodeId from, int to, byte[] bytes) {
    hosts.get(to).running().ifPresent(host -> host.arrived(from, network.decode(bytes)));
  }

  @Override
  public boolean listens(int host) {
    return hosts.get(host).running().isPresent();
  }

  @Override
  public void refused(int by, int to) {
    hosts.get(to).running().ifPresent(host -> host.ask(core -> core.onDown(name(by))));
  }

  /** The group whose clients never rest, if it exists. */
  Optional<SimulatedGroup> busyGroup() {
    return master.entries().group(HostOperator.name(0)).map(this::group);
  }

  void runFor(long nanos) {
    simulator.runUntil(simulator.now() + nanos);
  }

  /** Whether the run is over before its time. */
  boolean hasEnded() {
    return !simulator.violations().isEmpty() || simulator.dataLost();
  }

  void log(Supplier<String> line) {
    options.log().ifPresent(
        log -> log.accept(simulator.now() / EventSimulator.MILLI + " ms: " + line.get()));
  }

  @Override
  public void fault(String name) {
    log(() -> "fault " + name);
  }

  /** Call it before the first host starts. */
  void trace(GroupTrace one) {
    trace = Optional.of(one);
    simulator.observer(one);
  }

  Optional<TraceRecorder> recorder(GroupId group) {
    return trace.flatMap(one -> one.of(group));
  }
}
