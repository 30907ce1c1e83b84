package io.synod.tools.cluster;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.config.Variant;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.command.ClusterLayout;
import io.synod.server.command.OptionValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes n1, n2, … of one cluster in this process, each with its own sockets, files, threads and
 * state machine. The first ones are the first members; the others start empty, and a change can add
 * them. Not for use by several threads at once.
 */
public final class LocalCluster implements AutoCloseable {
  private static final long STATUS_SECONDS = 5;
  private static final long LEADER_SECONDS = 60;
  private static final long TICK_MILLIS = 1;

  private final String name;
  private final Path directory;
  private final Map<String, String> keys;
  private final Supplier<StateMachine> machines;
  private final NodeStarter starter;
  private final int initialSize;
  private final ClusterLayout layout;
  private final List<PeerAddress> addresses;
  private final Node[] nodes;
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
    this.name = name;
    this.initialSize = initialSize;
    this.layout = new ClusterLayout(variantOf(keys), initialSize);
    this.directory = directory;
    this.keys = new LinkedHashMap<>(keys);
    this.machines = machines;
    this.starter = starter;
    this.addresses = FreePorts.find(initialSize + others).stream()
        .map(port -> new PeerAddress("127.0.0.1", port)).toList();
    this.nodes = new Node[initialSize + others];
  }

  static Variant variantOf(Map<String, String> keys) {
    String name = keys.getOrDefault("synod.variant", Variant.DEFAULT);
    return Variant.named(name).orElseGet(() -> OptionValues.variant(name));
  }

  /** Adds a passive acceptor to the first members. Call it before the start. */
  public void witness(Seat seat) {
    witness = Optional.of(seat);
  }

  /** Starts the first members. */
  public void start() {
    passive().forEach(seat -> makePlace(place(seat.id().name())));
    for (int i = 0; i < initialSize; i++) {
      start(i);
    }
  }

  private static void makePlace(Path place) {
    try {
      Files.createDirectories(place);
    } catch (IOException e) {
      throw CommandFailedException.failed("cannot create the directory " + place + ": "
          + e.getMessage());
    }
  }

  /** Starts one node with the same id, address and files as before. */
  public void start(int index) {
    Map<String, String> own = new LinkedHashMap<>(keys);
    own.put("synod.node", id(index));
    own.put("synod.cluster", name);
    own.put("synod.listen", addresses.get(index).toString());
    own.put("synod.members", Stream.of(IntStream.range(0, initialSize).mapToObj(this::seat),
        passive().stream(), witness.stream()).flatMap(seats -> seats)
        .map(Seat::toString).collect(Collectors.joining(",")));
    own.put("synod.data", directory.resolve(id(index)).toString());
    nodes[index] = starter.start(own, machines.get());
  }

  /** Stops one node like a crash. */
  public void kill(int index) {
    Node node = nodes[index];
    nodes[index] = null;
    node.kill();
  }

  /** Stops one node in an orderly way. */
  public void stop(int index) {
    Node node = nodes[index];
    nodes[index] = null;
    node.close();
  }

  /** The id of a node. */
  public static String id(int index) {
    return "n" + (index + 1);
  }

  /** A node as a change of members names it. */
  public Seat seat(int index) {
    return Seat.of(NodeId.of(id(index)), addresses.get(index)).as(layout.role(index));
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

  /** The addresses of all nodes, running or not. */
  public List<PeerAddress> addresses() {
    return addresses;
  }

  /** A running node, or null. */
  public Node node(int index) {
    return nodes[index];
  }

  /** The running node that leads, if one says that it does. */
  public Optional<Integer> leader() {
    for (int i = 0; i < nodes.length; i++) {
      if (nodes[i] != null && status(i).map(NodeStatus::leading).orElse(false)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  /** Blocks until a node leads. */
  public int awaitLeader() throws InterruptedException {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS);
    CountDownLatch never = new CountDownLatch(1);
    Optional<Integer> leader = leader();
    while (leader.isEmpty()) {
      if (until - System.nanoTime() < 0 || never.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
        throw CommandFailedException.failed("no leader after " + LEADER_SECONDS
            + " s: the nodes run, but none of them can lead");
      }
      leader = leader();
    }
    return leader.get();
  }

  /** The status of a node; empty if it does not run or does not answer. */
  public Optional<NodeStatus> status(int index) {
    if (nodes[index] == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(nodes[index].status().toCompletableFuture()
          .get(STATUS_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  /** Stops every running node. */
  @Override
  public void close() {
    List<Node> running = new ArrayList<>();
    for (int i = 0; i < nodes.length; i++) {
      if (nodes[i] != null) {
        running.add(nodes[i]);
        nodes[i] = null;
      }
    }
    running.forEach(Node::close);
  }
}
