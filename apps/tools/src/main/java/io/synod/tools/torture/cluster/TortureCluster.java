package io.synod.tools.torture.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.client.AdminClient;
import io.synod.commands.node.ClusterLayout;
import io.synod.runtime.config.Variant;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.ProcessCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.network.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The servers of a fault test, with their disks, network and helpers: first the initial members,
 * then one that is no member at first. Of hosts, the first three found the master.
 */
public final class TortureCluster extends ProcessCluster {
  public static final String NAME = "torture";
  public static final int SEGMENT_BYTES = 256 << 10;
  /** How many commands may wait at a node. */
  public static final int MAX_WAITING = 50;
  public static final int FOUNDING_HOSTS = 3;
  private static final Duration STATUS = Duration.ofSeconds(2);

  private final TorturePlan plan;
  private final Network network;
  private final ClusterLayout layout;
  private final List<NodeDisk> disks = new ArrayList<>();
  private final Optional<MasterGroup> masters;
  private final Optional<TorturedShards> shards;
  private final Helper helper;
  private final AcceptorPlaces acceptors;
  private final List<AdminClient> admins = new ArrayList<>();
  private final Set<Integer> upgraded = ConcurrentHashMap.newKeySet();
  /** The nodes whose directories were emptied by an operator. */
  private final Set<Integer> replaced = ConcurrentHashMap.newKeySet();

  public TortureCluster(TorturePlan plan, Network network, Path directory, boolean realDisks)
      throws IOException, InterruptedException {
    super(directory, IntStream.rangeClosed(0, plan.nodes()).mapToObj(network::addresses).toList(),
        plan.subject().shards().isPresent() ? FOUNDING_HOSTS : plan.nodes());
    this.plan = plan;
    this.network = network;
    this.shards = plan.subject().shards().map(count -> new TorturedShards(this, count));
    this.layout = new ClusterLayout(shards.isEmpty() ? plan.subject().variant()
        : Variant.named(Variant.DEFAULT).orElseThrow(), plan.nodes(), plan.sites());
    for (int i = 0; i < size(); i++) {
      disks.add(new NodeDisk(directory, id(i), realDisks));
      admins.add(AdminClient.of(addresses(i).admin().toString()));
    }
    masters = plan.subject().needsMaster() && shards.isEmpty() ? Optional.of(MasterGroup.start(
        directory.resolve("masters"), new SynodStarter())) : Optional.empty();
    Optional<String> witness = plan.subject().witness();
    helper = masters.isPresent() ? Helper.master(masters.get(), network.host())
        : witness.isEmpty() ? Helper.NONE
        : Helper.witness(witness.get(), directory.resolve("witness"), network.host());
    acceptors = new AcceptorPlaces(layout, directory.resolve("acceptors"), network.host());
  }

  @Override
  public Seat seat(int node) {
    return layout.seat(node, super.seat(node));
  }

  @Override
  protected List<Seat> founders() {
    List<Seat> founders = super.founders();
    founders.addAll(acceptors.seats());
    founders.addAll(plan.sites().place(helper.seats()));
    return founders;
  }

  @Override
  public Path data(int node) {
    return disk(node).data();
  }

  /** The one that servers and Java clients use. */
  public String transport() {
    return plan.subject().setting(Slot.TRANSPORT);
  }

  /** Present if the servers are hosts. */
  public Optional<TorturedShards> shards() {
    return shards;
  }

  /** A key for each shard that begins with this text; without shards, only the text. */
  public List<String> keysOfAllShards(String start) {
    return shards.map(all -> all.keys(start)).orElse(List.of(start));
  }

  /** The places of the passive acceptors, if the variant has some. */
  public AcceptorPlaces acceptors() {
    return acceptors;
  }

  /** The cluster that stores the configurations, if the variant has one. */
  public Optional<MasterGroup> masters() {
    return masters;
  }

  /** The way to the witness or the master, if there is one. */
  public Helper helper() {
    return helper;
  }

  public NodeDisk disk(int node) {
    return disks.get(node);
  }

  /**
   * Deletes the files of a node, which must not run. After a fault, the node must refuse this. Only
   * an operator may tell it to start; it may restart before a change gives it a vote.
   */
  public void empty(int node, boolean byOperator) throws IOException {
    disk(node).empty();
    if (byOperator) {
      replaced.add(node);
    } else {
      replaced.remove(node);
    }
  }

  /** Starts a server with the files that it has. Does not wait for it. */
  public void start(int node) throws IOException {
    start(node, Map.of());
  }

  /** The same with further variables of the environment. */
  public synchronized void start(int node, Map<String, String> environment) throws IOException {
    Map<String, String> keys = new TreeMap<>(Map.of(
        // Small, so that new segments, snapshots, their transfers and overload are frequent.
        "synod.storage.file.segment", "" + SEGMENT_BYTES, "synod.snapshot.every-bytes", "128K",
        "synod.broadcast.retain-bytes", "64K",
        "synod.replication.max-data", "16M", "synod.replication.max-waiting", "" + MAX_WAITING,
        "synod.resp.timeout", "3s", "synod.membership.timeout", "20s"));
    if (replaced.contains(node)) {
      keys.put("synod.storage.new-incarnation", "true");
    }
    if (shards.isPresent()) {
      keys.putAll(Map.of("synod.kv.shard-variant", plan.subject().variant().name(),
          "synod.host.address", addresses(node).member().toString(),
          "synod.host.journal-bytes", "1M"));
    } else {
      keys.putAll(plan.subject().keysOfVariant());
    }
    keys.putAll(helper.keys());
    keys.putAll(plan.subject().keys());
    keys.put("synod.variant", shards.isEmpty() ? plan.subject().variant().base() : Variant.DEFAULT);
    keys.put("synod.cluster", NAME);
    Path file = Files.write(directory.resolve(id(node) + ".properties"),
        serverKeys(node, keys).entrySet().stream().map(Object::toString).sorted().toList());
    List<String> command = new ArrayList<>(network.inside(node));
    command.addAll(plan.subject().server(hasEarlierRelease(node)
        ? plan.earlier().orElseThrow() : System.getProperty("java.class.path"), file));
    Map<String, String> variables = new TreeMap<>(helper.environment());
    // Only this machine reaches the nodes. A release without this key ignores the variable.
    variables.put("SYNOD_SECURITY", "none");
    variables.putAll(environment);
    launch(node, command, variables);
  }

  /** Whether a server runs the release from which it will be upgraded. */
  public boolean hasEarlierRelease(int node) {
    return plan.earlier().isPresent() && !upgraded.contains(node);
  }

  /** Stops a server in an orderly way, and starts it with this release. Does not wait for it. */
  public void upgrade(int node) throws IOException, InterruptedException {
    process(node).terminate();
    process(node).exitCode(plan.timeLimit().time().toMillis());
    kill(List.of(node));
    upgraded.add(node);
    start(node);
  }

  /** What a server uses; empty if it does not run. */
  public Optional<Usage> usage(int node) {
    return isAlive(node) ? Usage.of(process(node).pid(), data(node)) : Optional.empty();
  }

  /** The reason that a server gave for its end, or the end of its log. */
  public String lastWords(int node) {
    List<String> lines = process(node).err().lines().toList();
    return lines.stream().filter(line -> line.startsWith("synod: ")).findFirst()
        .orElse(lines.isEmpty() ? "no message" : lines.get(lines.size() - 1));
  }

  /** The answer of a node to a request of an operator; empty if it does not answer soon. */
  public Optional<JsonNode> get(int node, String path) {
    if (!isAlive(node)) {
      return Optional.empty();
    }
    try {
      return Optional.of(admin(node).get(path, STATUS));
    } catch (CommandFailedException e) {
      return Optional.empty();
    }
  }

  public AdminClient admin(int node) {
    return admins.get(node);
  }

  /** Whether a server leads, and which members it knows; empty if it does not answer soon. */
  public Optional<JsonNode> status(int node) {
    return shards.isPresent() ? shards.get().status(node) : get(node, "/status");
  }

  /**
   * The status that knows the newest era, so that a node that was removed does not count. Hosts
   * have none.
   */
  public Optional<JsonNode> newestStatus() {
    if (shards.isPresent()) {
      return Optional.empty();
    }
    return IntStream.range(0, size()).mapToObj(i -> get(i, "/status")).flatMap(Optional::stream)
        .max(Comparator.comparingLong(status -> status.path("era").asLong()));
  }

  /** The nodes that are members now, as this status says. */
  public static List<Integer> members(JsonNode status) {
    return members(status, role -> true);
  }

  /** The members that keep the data, as this status says. Only these serve clients. */
  public static List<Integer> replicas(JsonNode status) {
    return members(status, Role::learns);
  }

  /** The nodes that are members with these roles, as this status says. */
  public static List<Integer> members(JsonNode status, Predicate<Role> wanted) {
    List<Integer> members = new ArrayList<>();
    for (JsonNode member : status.path("members")) {
      if (member.path("id").asText().matches("n[0-9]+")
          && wanted.test(Role.valueOf(member.path("role").asText().toUpperCase(Locale.ROOT)))) {
        members.add(index(member.path("id").asText()));
      }
    }
    return members;
  }

  @Override
  public synchronized void close() {
    super.close();
    disks.forEach(NodeDisk::close);
    helper.close();
    acceptors.close();
  }
}
