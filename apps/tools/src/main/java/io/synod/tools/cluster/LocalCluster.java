package io.synod.tools.cluster;

import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ClusterLayout;
import io.synod.commands.node.OptionValues;
import io.synod.commands.site.SiteLayout;
import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.config.Variant;
import io.synod.security.SecuritySettings;
import io.synod.testkit.cluster.InProcessCluster;
import io.synod.testkit.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The cluster of the tools in this process: its members have the roles and passive acceptors that
 * their variant needs, and its failures are those of a command.
 */
public final class LocalCluster extends InProcessCluster<Node> {
  private static final Duration STATUS = Duration.ofSeconds(5);
  private static final Duration LEADER = Duration.ofSeconds(60);
  private static final long TICK_MILLIS = 1;

  private final Map<String, String> keys;
  private final Supplier<StateMachine> machines;
  private final NodeStarter starter;
  private final Wiring wiring;
  private ClusterLayout layout;
  private Optional<Seat> witness = Optional.empty();

  /**
   * Does not start any node yet.
   *
   * @param initialSize how many members the first configuration has
   * @param others how many further nodes there are
   * @param keys the configuration keys that all nodes share
   */
  public LocalCluster(
      String name, int initialSize, int others, Path directory, Map<String, String> keys,
      Supplier<StateMachine> machines, NodeStarter starter) {
    this(name, initialSize, Wiring.direct(initialSize + others), directory, keys, machines,
        starter);
  }

  /** The same with a node for each address of {@code wiring}. */
  public LocalCluster(
      String name, int initialSize, Wiring wiring, Path directory, Map<String, String> keys,
      Supplier<StateMachine> machines, NodeStarter starter) {
    super(directory, wiring.addresses(), initialSize, Node::kill, Node::close);
    this.wiring = wiring;
    this.layout = new ClusterLayout(variantOf(keys), initialSize);
    this.keys = new LinkedHashMap<>(keys);
    this.keys.put("synod.cluster", name);
    this.machines = machines;
    this.starter = starter;
  }

  static Variant variantOf(Map<String, String> keys) {
    String name = keys.getOrDefault("synod.variant", Variant.DEFAULT);
    return Variant.named(name).orElseGet(() -> OptionValues.variant(name));
  }

  /** Adds a passive acceptor to the first members. Call it before the start. */
  public void witness(Seat seat) {
    witness = Optional.of(seat);
  }

  /** Puts the members into these sites. Call it before the start. */
  public void sites(SiteLayout sites) {
    layout = new ClusterLayout(layout.variant(), layout.processes(), sites);
  }

  /** Starts the first members. */
  public void start() {
    passive().forEach(seat -> makePlace(place(seat.id().name())));
    for (int i = 0; i < layout.processes(); i++) {
      start(i);
    }
  }

  static void makePlace(Path place) {
    try {
      Files.createDirectories(place);
    } catch (IOException e) {
      throw CommandFailedException.failed("cannot create the directory " + place + ": "
          + e.getMessage());
    }
  }

  /** Starts one node with the same id, address and files as before. */
  public void start(int index) {
    Map<String, String> all = new LinkedHashMap<>(keys);
    wiring.keys(index).ifPresent(own -> all.put(SecuritySettings.KEYS.key(), own.toString()));
    start(index, all, own -> starter.start(own, machines.get()));
  }

  @Override
  public Seat seat(int index) {
    return layout.seat(index, super.seat(index));
  }

  @Override
  protected List<Seat> founders() {
    List<Seat> founders = super.founders();
    founders.addAll(passive());
    witness.ifPresent(founders::add);
    return founders;
  }

  /** The passive acceptors of the variant. If there are any, only they vote. */
  public List<Seat> passive() {
    return layout.passive(id -> place(id).toString());
  }

  private Path place(String id) {
    return directory.resolve("acceptors").resolve(id).toAbsolutePath();
  }

  /**
   * Whether the node is an auxiliary: under cheap quorums, the smaller half of the first members.
   */
  public boolean isAuxiliary(int index) {
    return layout.role(index) == Role.AUXILIARY;
  }

  /** The name of the transport, which clients need, too. */
  public String transport() {
    String key = Slot.TRANSPORT.key();
    return keys.getOrDefault(key, layout.variant().defaults().get(key));
  }

  /** The addresses of the group that keeps the configurations, if there is one. */
  public Optional<String> masterServers() {
    return Optional.ofNullable(keys.get(MasterSettings.SERVERS.key()));
  }

  /** The running node that leads, if one says that it does. */
  public Optional<Integer> leader() {
    return running().stream().filter(i -> status(i).filter(NodeStatus::leading).isPresent())
        .findFirst();
  }

  /**
   * A replica besides that leader, if there is one. A client chooses a node at random, so this is
   * where most clients are.
   */
  public int follower(int leader) {
    return running().stream().filter(i -> i != leader && !isAuxiliary(i)).findFirst()
        .orElse(leader);
  }

  /** Blocks until a node leads. */
  public int awaitLeader() throws InterruptedException {
    return Wait.until(LEADER, TICK_MILLIS, this::leader, Optional::isPresent)
        .orElseThrow(() -> CommandFailedException.failed("no leader after " + LEADER.toSeconds()
            + " s: the nodes run, but none of them can lead"));
  }

  /** The status of a node; empty if it does not run or does not answer. */
  public Optional<NodeStatus> status(int index) {
    return Optional.ofNullable(node(index)).flatMap(node -> status(node, STATUS));
  }
}
