package io.synod.integration.hosts;

import static io.synod.integration.hosts.DeadClient.PATIENCE;
import static io.synod.integration.hosts.DeadClient.awaitAnn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.log.Position;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.OpenWork;
import io.synod.api.replication.StateMachine;
import io.synod.examples.wallet.Wallets;
import io.synod.examples.wallet.Wallets.Balance;
import io.synod.examples.wallet.Wallets.Book;
import io.synod.examples.wallet.Wallets.Booked;
import io.synod.examples.wallet.Wallets.Total;
import io.synod.junit.SynodHosts;
import io.synod.metrics.HostMetrics;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.server.Main;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.Feed;
import io.synod.typed.StateClient;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.Watch;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Transactions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** No test adds a finisher or announces a version. */
@Tag("slow")
class StateClientTest {
  /** The blocks have each other's numbers. */
  private static final Types<Wallets> RENUMBERED = Types.of(1, Wallets.class)
      .add(2, Book.class).add(3, Booked.class).add(4, Balance.class).add(5, Total.class)
      .addAll(200, Transactions.TYPES).addAll(100, Leases.TYPES).version(2);

  @RegisterExtension
  static final SynodHosts HOSTS = SynodHosts.of(group -> machine(group.name()))
      .set("synod.advertise-members", "false");

  private final Host host = HOSTS.host("n1");
  private final StateClient<Wallets> client = StateClient.of(Wallets.TYPES, host);

  private static Types<Wallets> types(String group) {
    return group.equals("renumbered") ? RENUMBERED : Wallets.TYPES;
  }

  private static StateMachine machine(String group) {
    return new TypedStateMachine<>(types(group), Wallets.empty());
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private StateClient<Wallets> create(String name, String at) {
    join(host.create(GroupSpec.named(name).on(List.of(NodeId.of(at)))));
    return client.group(name);
  }

  private static void abandon(ClusterAccess hosts, Map<String, String> groups, String... lost) {
    Map<String, ClusterAccess> byName = new TreeMap<>();
    groups.forEach((name, group) -> byName.put(name, hosts.group(group)));
    DeadClient.abandon(byName, StateClientTest::types, lost);
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void theClientOfAReplicaFollowsItsGroupToAnotherHost() {
    create("moving", "n1");
    Node replica = join(host.replica("moving")).orElseThrow();
    AtomicLong seen = new AtomicLong();
    try (StateClient<Wallets> group = StateClient.of(Wallets.TYPES, replica)) {
      group.watch(new Balance("ann"), any -> seen.set(group.cached(new Balance("ann"))));
      Watch local = new TypedClient<>(Wallets.TYPES, replica::submit, replica::read)
          .watch(new Balance("ann"), any -> {});

      join(host.change(new HostChange.Move("moving", NodeId.of("n1"), NodeId.of("n3"))));
      assertThat(local.ended()).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
      assertThat(local.problem().orElseThrow()).contains("stopped");
      group.submit(new Book("ann", 7, "new in version 2"));

      await().atMost(PATIENCE).until(() -> seen.get() == 7);
    }
  }

  @Test
  void transactionsOnTheSameKeysAllCommit() {
    create("s0", "n2");
    create("s1", "n3");
    StateClient<Wallets> all = client.sharded(List.of("s0", "s1"), "accounts/*");
    all.submit(new Book("ann", 40, ""));

    IntStream.range(0, 4).mapToObj(i -> CompletableFuture.runAsync(() -> IntStream.range(0, 10)
            .forEach(to -> all.transact(new Book("ann", -1, ""), new Book("a" + to, 1, ""))),
        task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);

    assertThat(all.query(new Balance("ann"))).isZero();
    assertThat(all.transactInEachGroup(Total::new).stream().reduce(Long::sum)).contains(40L);
  }

  @Test
  void theTransactionOfADeadClientEndsAlsoBetweenStatesWithOtherNumbers() {
    StateClient<Wallets> usual = create("usual", "n2");
    create("renumbered", "n3");

    abandon(host.client(), Map.of("usual", "usual", "renumbered", "renumbered"));

    awaitAnn(usual, 5);
    awaitAnn(StateClient.of(RENUMBERED, host).group("renumbered"), 5);
  }

  @Test
  void cheapAndVerticalGroupsHaveTheClientAndTheFinisher() {
    List<String> names = List.of("cheap", "vertical");
    List<NodeId> hosts = List.of(NodeId.of("n2"), NodeId.of("n3"), NodeId.of("n1"));
    join(host.create(GroupSpec.named("vertical").variant("vertical-paxos")));
    join(host.create(GroupSpec.named("cheap").variant("cheap-paxos").on(hosts))); // n1 has no state
    Map<String, String> both = Map.of("cheap", "cheap", "vertical", "vertical");
    for (String lost : names) {
      abandon(host.client(), both, lost);
      names.forEach(name -> awaitAnn(client.group(name), 0));
    }
    client.sharded(names, "accounts/*").transactInEachGroup(() -> new Book("ann", 7, ""));
    assertThat(join(host.replica("cheap")).orElseThrow().openWork()).as("an auxiliary's metrics")
        .succeedsWithin(PATIENCE);
    for (String name : names) {
      AtomicLong seen = new AtomicLong();
      client.group(name).watch(new Balance("ann"), seen::set);
      await().atMost(PATIENCE).until(() -> seen.get() == 7);
      assertThat(client.group(name).cached(new Balance("ann"))).isEqualTo(7);
      assertThat(client.group(name).feed(Position.START).next()).flatMap(Feed.Change::events)
          .containsExactly(new Booked("ann", 7, ""));
    }
  }

  @Test
  void aLocalGroupDoesNotVoteForARemoteOneOfItsName(@TempDir Path directory) throws Exception {
    StateClient<Wallets> near = create("near", "n2");
    create("far", "n3");
    HostBuilder builder = Synod.host().machines(any -> machine(""));
    alone(directory).forEach(builder::set);
    try (Host other = builder.start()) {
      join(other.create(GroupSpec.named("far")));
      DeadClient.abandon(
          Map.of("near", host.client().group("near"), "far", other.client().group("far")),
          StateClientTest::types);
      await().atMost(PATIENCE)
          .until(() -> near.openTransactions().get("near").get(0).age().toSeconds() >= 3);
    }
  }

  @Test
  void aTransactionWithOtherNamesForItsGroupsStaysOpenAndShows() {
    StateClient<Wallets> east = create("my-east", "n1");
    create("my-west", "n2");
    create("west", "n3"); // it would vote no
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    new HostMetrics(meters).watch(host);

    abandon(host.client(), Map.of("east", "my-east", "west", "my-west"));

    await().atMost(PATIENCE)
        .until(() -> meters.get("synod.transactions.oldest").gauge().value() > 4);
    assertThat(meters.get("synod.transactions.open").gauge().value()).isOne();
    assertThat(east.openTransactions().get("my-east")).singleElement()
        .satisfies(open -> assertThat(open.keys()).containsExactly("accounts/ann"));
  }

  @Test
  void nothingWaitsForTheCommonPool() {
    Semaphore busy = new Semaphore(0);
    int threads = ForkJoinPool.getCommonPoolParallelism();
    IntStream.range(0, threads)
        .forEach(i -> ForkJoinPool.commonPool().execute(busy::acquireUninterruptibly));
    try {
      AtomicLong seen = new AtomicLong();
      create("busy", "n2").watch(new Balance("ann"), seen::set);
      abandon(host.client(), Map.of("busy", "busy"));
      await().atMost(PATIENCE).until(() -> seen.get() == 5);
    } finally {
      busy.release(threads);
    }
  }

  private static Map<String, String> alone(Path directory) {
    return Map.of("synod.node", "n1", "synod.data", directory.resolve("n1").toString(),
        "synod.members", "n1@127.0.0.1:" + FreePorts.find(1).get(0));
  }

  @Test
  void aSingleNodeHasTransactionsCachesAndTheFeed(@TempDir Path directory) throws Exception {
    NodeBuilder builder = Synod.node().stateMachine(machine(""));
    alone(directory).forEach(builder::set);
    try (Node node = builder.start(); var wallets = StateClient.of(Wallets.TYPES, node)) {
      wallets.submit(new Book("ann", 9, ""));
      join(wallets.transact(new Book("ann", -4, "rent"), new Book("bob", 4, "rent")).finished());

      assertThat(wallets.feed(Position.START).next()).map(Feed.Change::events).containsExactly(
          List.of(new Booked("ann", 9, "")),
          List.of(new Booked("ann", -4, "rent"), new Booked("bob", 4, "rent")));
      Map<String, Long> copied = new TreeMap<>();
      assertThat(wallets.copy(all -> all.table(Wallets::accounts, copied::put)).next()).isEmpty();
      assertThat(copied).isEqualTo(Map.of("ann", 5L, "bob", 4L));
      assertThat(wallets.cached(new Balance("bob"))).isEqualTo(4);
      OpenWork work = join(node.openWork());
      assertThat(work.leases()).isOne();
      assertThat(work.consumerLag()).isPositive();
    }
  }

  @Test
  void theClientOfAHostHasItsCertificateAndEndsWithIt(@TempDir Path directory) throws Exception {
    String keys = directory.resolve("keys").toString();
    Main.commandLine().execute("keys", "--dir", keys, "init");
    Main.commandLine().execute("keys", "--dir", keys, "node", "n1");
    HostBuilder builder = Synod.host().machines(any -> machine("")).set("synod.keys", keys + "/n1");
    alone(directory).forEach(builder::set);
    Watch watch;
    try (Host secure = builder.start()) {
      join(secure.create(GroupSpec.named("g")));
      StateClient<Wallets> group = StateClient.of(Wallets.TYPES, secure).group("g");
      watch = group.watch(new Balance("ann"), any -> {});

      assertThat(group.submit(new Book("ann", 1, ""))).isOne();
      assertThat(group.feed(Position.START).next()).hasSize(1);
    }
    assertThat(watch.ended()).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
    assertThat(watch.problem().orElseThrow()).contains("closed");
  }
}
