package io.synod.tools.bench.groups;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.command.ConfigurationLoader;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.tools.load.CountingMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hosts in this process with default settings, of which the first three found the master. */
final class Hosts implements AutoCloseable {
  static final GroupSpec THREE_COPIES = GroupSpec.named("three").copies(3);
  static final GroupSpec TWO_COPIES = GroupSpec.named("two").variant("vertical-paxos").copies(2);
  /** Of each wait. */
  static final Duration LIMIT = Duration.ofMinutes(3);

  private static final Duration REST_LIMIT = Duration.ofMinutes(1);

  private final Path directory;
  private final List<NodeAddresses> addresses;
  private final Map<NodeId, Running> running = new ConcurrentHashMap<>();
  private final LongAdder messages = new LongAdder();
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
  private final Set<String> created = ConcurrentHashMap.newKeySet();

  private record Running(Host host, Queue<CountingMachine> machines, AtomicInteger started) {}

  private Hosts(int count, Path directory) {
    this.directory = directory;
    this.addresses = NodeAddresses.free(count);
  }

  /** Blocks until each host knows all others. */
  static Hosts start(int count, Path directory) throws Exception {
    Hosts hosts = new Hosts(count, directory);
    for (int i = 0; i < count; i++) {
      hosts.start(i);
    }
    await("the hosts know each other", () -> hosts.running.values().stream()
        .allMatch(each -> each.host().hosts().stream().filter(HostInfo::live).count() == count));
    return hosts;
  }

  void start(int index) throws Exception {
    Map<String, String> keys = Map.of("synod.cluster", "bench", "synod.node", name(index).name(),
        "synod.listen", addresses.get(index).listen().toString(),
        "synod.data", directory.resolve(name(index).name()).toString(),
        "synod.members", IntStream.range(0, ManyGroups.SERVERS)
            .mapToObj(i -> name(i) + "@" + addresses.get(i).listen())
            .collect(Collectors.joining(",")));
    Queue<CountingMachine> machines = new ConcurrentLinkedQueue<>();
    AtomicInteger started = new AtomicInteger();
    HostBuilder builder = Synod.host().onReplica((group, node) -> started.incrementAndGet())
        .machines(group -> {
          CountingMachine machine = new CountingMachine();
          machines.add(machine);
          return machine;
        })
        .plugin(new CountedTransport(
            NodeConfig.resolve(ConfigurationLoader.catalog(), ConfigurationInputs.of(keys))
                .module(Slot.TRANSPORT, Plugins.TransportPlugin.class), messages, silent));
    keys.forEach(builder::set);
    running.put(name(index), new Running(builder.start(), machines, started));
  }

  void stop(int index) {
    running.remove(name(index)).host().close();
  }

  /** From now on no message leaves or reaches that host. */
  void silence(NodeId host) {
    silent.add(host);
  }

  static NodeId name(int index) {
    return new NodeId("h" + (index + 1));
  }

  Host first() {
    return running.get(name(0)).host();
  }

  /** Creates groups like this one until there are so many, and returns the names of all. */
  List<String> create(GroupSpec kind, int count) throws Exception {
    List<String> names = IntStream.range(0, count).mapToObj(i -> kind.name() + i).toList();
    all(names.stream().filter(created::add).map(name -> first().create(
        new GroupSpec(name, kind.variant(), kind.copies(), List.of(), List.of()))).toList());
    await("all hosts know the groups", () -> running.values().stream()
        .allMatch(each -> names.stream().allMatch(name -> each.host().group(name).isPresent())));
    return names;
  }

  /** Those of these groups that have a copy at that host, also one that is leaving. */
  List<String> at(NodeId host, List<String> groups) {
    return groups.stream().filter(name -> first().group(name)
        .filter(group -> group.hosts().contains(host) || group.leaving().contains(host))
        .isPresent()).toList();
  }

  /** For each group its replica at the chosen host. */
  List<Node> replicas(List<String> groups, Function<GroupInfo, NodeId> where) throws Exception {
    return all(groups.stream().map(name ->
        running.get(where.apply(first().group(name).orElseThrow())).host().replica(name)).toList())
        .stream().map(Optional::orElseThrow).toList();
  }

  private Overview overview() throws Exception {
    return get(first().overview());
  }

  void awaitRest() throws Exception {
    List<GroupStatus> awake = Wait.until(REST_LIMIT, 250, () -> overview().groups().stream()
        .filter(group -> !group.resting() || !group.problems().isEmpty() || group.info().moving())
        .toList(), List::isEmpty);
    if (!awake.isEmpty()) {
      throw new IllegalStateException(
          awake.size() + " groups do not rest, such as " + awake.get(0));
    }
  }

  /** The host that leads the master. */
  NodeId master() throws Exception {
    return Wait.until(REST_LIMIT, 250, () -> overview().master().flatMap(GroupStatus::leader),
        Optional::isPresent).orElseThrow();
  }

  /** How many replicas have started at that host since its start. */
  int started(int index) {
    return running.get(name(index)).started().get();
  }

  long applied() {
    return running.values().stream().flatMap(each -> each.machines().stream())
        .mapToLong(CountingMachine::commands).sum();
  }

  long messages() {
    return messages.sum();
  }

  /** Gives each a command at once. Blocks until all are applied; returns how many were repeated. */
  static long submitToEach(List<Node> nodes) throws Exception {
    byte[] command = GroupLoad.command();
    return untilAll(nodes, node -> node.submit(command), Outcome.Applied.class);
  }

  static void readEach(List<Node> nodes) throws Exception {
    untilAll(nodes, node -> node.read(new byte[0]), ReadOutcome.Answer.class);
  }

  private static <T> long untilAll(
      List<Node> nodes, Function<Node, CompletionStage<T>> request, Class<? extends T> success)
      throws Exception {
    List<Node> open = new ArrayList<>(nodes);
    LongAdder repeated = new LongAdder();
    await("all groups answer", () -> {
      List<T> outcomes = all(open.stream().map(request).toList());
      List<Node> failed = IntStream.range(0, open.size())
          .filter(i -> !success.isInstance(outcomes.get(i))).mapToObj(open::get).toList();
      open.clear();
      open.addAll(failed);
      repeated.add(failed.size());
      return failed.isEmpty();
    });
    return repeated.sum();
  }

  static void await(String what, Wait.Probe<Boolean, Exception> condition) throws Exception {
    await(what, 10, condition);
  }

  static void await(String what, long pauseMillis, Wait.Probe<Boolean, Exception> condition)
      throws Exception {
    if (!Wait.until(LIMIT, pauseMillis, condition)) {
      throw new IllegalStateException("waited " + LIMIT.toSeconds() + " s in vain until " + what);
    }
  }

  private static <T> List<T> all(List<CompletionStage<T>> stages) throws Exception {
    List<T> results = new ArrayList<>();
    for (CompletionStage<T> stage : stages) {
      results.add(get(stage));
    }
    return results;
  }

  static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    silent.addAll(running.keySet()); // else the last ones would hold elections for all groups
    running.values().parallelStream().forEach(each -> each.host().close());
  }
}
