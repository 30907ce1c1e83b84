package io.synod.tools.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.ChangeRequest;
import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.client.AdminClient;
import io.synod.commands.node.ClusterLayout;
import io.synod.server.Main;
import io.synod.server.ServerSettings;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.testkit.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Key-value servers for measurements, each in its own process, so that they share no heap and can
 * be killed. For one thread; blocks.
 */
public final class ServerCluster extends ProcessCluster {
  private static final String NAME = "bench";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration LONG_WORK = Duration.ofMinutes(10);
  private static final int POLL_MILLIS = 100;
  private static final int SHARDS_POLL_MILLIS = 500;

  private final Wiring wiring;
  private final ClusterLayout layout;
  private final Map<String, String> keys;
  private final long heapBytes;
  private final List<AdminClient> admins;
  private final Map<Integer, SynodClient> clients = new TreeMap<>();
  private final Optional<MasterGroup> masters;

  private ServerCluster(Wiring wiring, int founders, Path directory, Map<String, String> shared,
      long heapBytes) throws InterruptedException {
    super(directory.toAbsolutePath(), wiring.addresses(), founders);
    this.wiring = wiring;
    this.layout = new ClusterLayout(LocalCluster.variantOf(shared), founders);
    this.keys = new TreeMap<>(shared);
    this.keys.put("synod.cluster", NAME);
    this.heapBytes = heapBytes;
    this.admins = wiring.addresses().stream().map(own -> AdminClient.of("" + own.admin())).toList();
    this.masters = MasterGroup.startFor(keys, directory, new SynodStarter());
  }

  /**
   * Starts the first members and the other nodes, and waits for a leader, or for all shards.
   *
   * @param keys the configuration keys that all nodes share
   */
  public static ServerCluster start(int founders, int others, Path directory,
      Map<String, String> keys, long heapBytes) throws IOException, InterruptedException {
    ServerCluster cluster =
        new ServerCluster(Wiring.direct(founders + others), founders, directory, keys, heapBytes);
    try {
      cluster.passive().forEach(seat -> LocalCluster.makePlace(cluster.place(seat.id().name())));
      for (int i = 0; i < cluster.size(); i++) {
        cluster.start(i);
      }
      for (int i = 0; i < cluster.size(); i++) {
        cluster.awaitPorts(i);
      }
      if (keys.containsKey(ServerSettings.KV_SHARDS.key())) {
        cluster.awaitShards();
      } else {
        cluster.awaitLeader();
      }
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void start(int node) throws IOException {
    Path file = Files.write(directory.resolve(id(node) + ".properties"),
        serverKeys(node, keys).entrySet().stream().map(Object::toString).toList());
    launch(node, ServerProcess.measured(heapBytes, Main.class, "server", "--config", "" + file),
        Map.of());
  }

  /** Starts a node again that was killed, and waits until it is ready with its first role. */
  public void restart(int node) throws IOException, InterruptedException {
    listenAgain(node);
    await(id(node) + " has not got its role back", () -> IntStream.range(0, size()).allMatch(
        at -> seat(at).role() == Role.AUXILIARY || hasFirstRoles(status(at))));
  }

  /** Starts a node again that was killed, and waits until it listens. */
  public void listenAgain(int node) throws IOException, InterruptedException {
    start(node);
    awaitPorts(node);
  }

  private boolean hasFirstRoles(JsonNode status) {
    return !status.hasNonNull("problem") && !status.hasNonNull("warning")
        && status.path("members").findValuesAsText("role").stream().noneMatch("learner"::equals);
  }

  private void awaitPorts(int node) throws InterruptedException {
    await(id(node) + " has not started", () -> {
      if (!isAlive(node)) {
        throw CommandFailedException.failed(id(node) + " has ended: " + process(node).err());
      }
      return process(node).readyLine().isPresent();
    });
  }

  /** For hosts: blocks until all copies of all shards are ready. */
  public void awaitShards() throws InterruptedException {
    int shards = Integer.parseInt(keys.get(ServerSettings.KV_SHARDS.key()));
    if (!Wait.until(LONG_WORK, SHARDS_POLL_MILLIS, () -> admins.get(0)
        .get("/groups?limit=" + shards, LIMIT).path("groups").findValuesAsText("health").stream()
        .filter("healthy"::equals).count() == shards)) {
      throw CommandFailedException.failed("not all shards become healthy: " + process(0).err());
    }
  }

  /** Blocks until a node leads, and returns it. */
  public int awaitLeader() throws InterruptedException {
    return Wait.until(LIMIT, POLL_MILLIS, () -> IntStream.range(0, size()).filter(this::isAlive)
            .filter(node -> status(node).path("leading").asBoolean()).findFirst(),
        OptionalInt::isPresent).orElseThrow(() -> late("no node leads"));
  }

  private static void await(String otherwise, Wait.Probe<Boolean, RuntimeException> condition)
      throws InterruptedException {
    if (!Wait.until(LIMIT, POLL_MILLIS, condition)) {
      throw late(otherwise);
    }
  }

  private static CommandFailedException late(String what) {
    return CommandFailedException.failed(what + " after " + LIMIT.toSeconds() + " s");
  }

  private JsonNode status(int node) {
    return admins.get(node).get("/status", LIMIT);
  }

  /** Asks a node for a change of members. Does not block; completes when the change is active. */
  public CompletableFuture<JsonNode> change(int node, Change change) {
    return admins.get(node)
        .postLater("/members", new ChangeRequest(Optional.empty(), change).toJson(), LONG_WORK);
  }

  /** Asks a node for a snapshot. Does not block; fails if the node writes another one. */
  public CompletableFuture<JsonNode> snapshot(int node) {
    return admins.get(node).postLater("/snapshot", new byte[0], LONG_WORK);
  }

  /** Sets a key at a node. The result may be used on any thread, and does not block. */
  public BiFunction<byte[], byte[], CompletionStage<Outcome>> setter(int node) {
    SynodClient client = client(node);
    return (key, value) -> client.submit(KvCodec.encode(Operation.SET, key, value));
  }

  /** A client of that node alone, which this cluster closes. */
  public SynodClient client(int node) {
    return clients.computeIfAbsent(node, this::newClient);
  }

  /** Another client of that node, which the caller closes. */
  public SynodClient newClient(int node) {
    return wiring.client(NAME, node);
  }

  /** A patient client that reaches each group at its leader. The caller closes it. */
  public SynodClient newClientOfHosts() {
    return SynodClient.builder(NAME).nodes(List.of(wiring.addresses().get(0).listen()))
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, LIMIT)).build();
  }

  /** The matches of a pattern in the logs of the running processes. */
  public Stream<MatchResult> logged(String pattern) {
    return IntStream.range(0, size()).boxed()
        .flatMap(node -> Pattern.compile(pattern).matcher(process(node).err()).results());
  }

  @Override
  public Seat seat(int index) {
    return super.seat(index).as(layout.role(index));
  }

  @Override
  protected List<Seat> founders() {
    List<Seat> founders = super.founders();
    founders.addAll(passive());
    return founders;
  }

  private List<Seat> passive() {
    return layout.passive(id -> place(id).toString());
  }

  private Path place(String id) {
    return directory.resolve("acceptors").resolve(id);
  }

  @Override
  public synchronized void close() {
    clients.values().forEach(SynodClient::close);
    super.close();
    masters.ifPresent(MasterGroup::close);
  }
}
