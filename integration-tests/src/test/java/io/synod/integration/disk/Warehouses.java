package io.synod.integration.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotInfo;
import io.synod.examples.disk.Inventory;
import io.synod.examples.disk.Warehouse;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.SynodStarter;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes of the inventory in this process. It knows what all acknowledged commands have added. */
final class Warehouses implements AutoCloseable {
  static final String NAME = "shop";
  static final Duration PATIENCE = Duration.ofSeconds(60);

  final LocalCluster nodes;
  final Map<String, Long> stock = new TreeMap<>();
  Supplier<StateMachine> machines = Warehouse::machine;
  private final Optional<MasterGroup> master;

  /** Three members and one more node, which are not started yet; keys are {@code key=value}. */
  Warehouses(Path directory, String... keys) throws InterruptedException {
    Map<String, String> all = new TreeMap<>(Map.of("synod.broadcast.retain-bytes", "0",
        "synod.broadcast.catch-up-bytes", "2K", "synod.election.timeout", "500ms"));
    Stream.of(keys).map(key -> key.split("=")).forEach(pair -> all.put(pair[0], pair[1]));
    master = MasterGroup.startFor(all, directory, new SynodStarter());
    nodes = new LocalCluster(NAME, 3, 1, directory, all, () -> machines.get(), new SynodStarter());
  }

  static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** The same inventory with maps. */
  static StateMachine inHeap() {
    return inHeap(Map.of());
  }

  static StateMachine inHeap(Map<String, Long> free) {
    return new TypedStateMachine<>(io.synod.integration.disk.heap.Inventory.TYPES,
        new io.synod.integration.disk.heap.Inventory(free, Map.of()));
  }

  static TypedClient<Inventory> shop(Node node) {
    return new TypedClient<>(Inventory.TYPES, node::submit, node::read);
  }

  /** Starts the members, and waits until they have met, so that one may fail. */
  void start() {
    nodes.start();
    awaitVotes();
  }

  void awaitVotes() {
    await().atMost(PATIENCE).until(() -> nodes.running().stream().allMatch(node ->
        !nodes.seat(node).role().votes() || join(nodes.node(node).status()).voting()));
  }

  /** Adds one piece of each of so many items. */
  void restock(int node, int items) {
    IntStream.range(0, items).mapToObj(i -> "item " + i).map(item -> {
      stock.merge(item, 1L, Long::sum);
      return shop(nodes.node(node)).submitAsync(new Inventory.Restock(item, 1));
    }).toList().forEach(Warehouses::join);
  }

  SnapshotInfo snapshot(int node) {
    assertComplete(node);
    return await().atMost(PATIENCE).ignoreExceptions()
        .until(() -> join(nodes.node(node).snapshot()), Objects::nonNull);
  }

  void assertComplete(int node) {
    assertComplete(nodes.node(node));
  }

  void assertComplete(Node node) {
    Map<String, CompletionStage<Long>> asked = new TreeMap<>();
    stock.keySet().forEach(item -> asked.put(item,
        shop(node).queryAsync(ReadMode.LINEARIZABLE, InstanceId.NONE, new Inventory.Stock(item))));
    asked.forEach((item, found) -> assertThat(join(found)).as(item).isEqualTo(stock.get(item)));
  }

  @Override
  public void close() {
    nodes.close();
    master.ifPresent(MasterGroup::close);
  }
}
