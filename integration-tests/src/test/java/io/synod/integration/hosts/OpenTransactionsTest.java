package io.synod.integration.hosts;

import static io.synod.integration.hosts.DeadClient.PATIENCE;
import static io.synod.integration.hosts.DeadClient.awaitAnn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.examples.wallet.Wallets;
import io.synod.examples.wallet.Wallets.Book;
import io.synod.examples.wallet.Wallets.Total;
import io.synod.integration.harness.Examples;
import io.synod.junit.SynodHosts;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.server.Main;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.RequestFailedException;
import io.synod.typed.StateClient;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Transactions end and stay whole when hosts fail or are saved. The east is on disk. */
@Tag("slow")
class OpenTransactionsTest {
  private static final List<String> GROUPS = List.of("east", "west");

  private volatile Runnable onSnapshot = () -> {};
  @TempDir
  private Path directory;
  @RegisterExtension
  final SynodHosts hosts = SynodHosts.of(group -> machine(group.name()));

  private StateMachine machine(String group) {
    if (group.equals("east")) {
      return new RocksStateMachine<>(Wallets.TYPES, Wallets.empty());
    }
    StateMachine typed = new TypedStateMachine<>(Wallets.TYPES, Wallets.empty());
    return new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return typed;
      }

      @Override
      public SnapshotContent snapshot() {
        SnapshotContent content = typed.snapshot();
        return out -> {
          onSnapshot.run();
          content.writeTo(out);
        };
      }
    };
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private void create(String name, String variant, String... at) {
    join(hosts.host("n1").create(
        GroupSpec.named(name).variant(variant).on(Stream.of(at).map(NodeId::of).toList())));
  }

  private StateClient<Wallets> wallets() {
    return StateClient.of(Wallets.TYPES, hosts.client()).sharded(GROUPS, "accounts/*");
  }

  private void abandon(String... lost) {
    DeadClient.abandon(
        Map.of("east", hosts.client().group("east"), "west", hosts.client().group("west")),
        any -> Wallets.TYPES, lost);
  }

  private void awaitInBoth(long balance) {
    GROUPS.forEach(group -> awaitAnn(wallets().group(group), balance));
  }

  @Test
  void theNextLeadersOfCheapAndVerticalGroupsFinish() {
    create("east", "cheap-paxos", "n1", "n2", "n3");
    create("west", "vertical-paxos", "n1", "n3");
    abandon();
    hosts.kill("n1");
    awaitInBoth(5);
  }

  @Test
  void aReplicaOnDiskFinishesAfterItHasInstalledASnapshot() throws Exception {
    create("east", "multi-paxos", "n1");
    create("west", "multi-paxos", "n3");
    Node first = join(hosts.host("n1").replica("east")).orElseThrow();
    new TypedClient<>(Wallets.TYPES, first::submit, first::read).submit(new Book("bob", 1, ""));
    byte[] saved = join(first.backup()).readAllBytes();
    join(hosts.host("n1").change(new HostChange.Delete("east")));
    // No log leads to a restored state, so a new replica needs the snapshot.
    join(hosts.host("n1").restore(
        GroupSpec.named("east").copies(1), new ByteArrayInputStream(saved)));
    join(hosts.host("n1").change(new HostChange.Move("east", NodeId.of("n1"), NodeId.of("n2"))));
    hosts.awaitHealthy();
    // This waits for the leases that the deleted group may have given.
    assertThat(wallets().group("east").submit(new Book("bob", 1, ""))).isEqualTo(2);

    abandon("west");
    awaitInBoth(0);
  }

  @Test
  void transactionsGoOnIfTheHostOfABackupDies() throws Exception {
    create("east", "multi-paxos", "n1", "n2", "n3");
    create("west", "multi-paxos", "n2");
    Runnable transfer = () -> wallets().transactInEachGroup(() -> new Book("ann", 1, ""));
    transfer.run();
    CompletableFuture<Void> held = new CompletableFuture<>();
    CompletableFuture<Void> dead = new CompletableFuture<>();
    onSnapshot = () -> {
      held.complete(null);
      dead.join();
    };
    CompletionStage<?> backup = hosts.host("n1").backupAll(directory.resolve("lost"), line -> {});
    assertThat(held).succeedsWithin(PATIENCE);
    hosts.kill("n1");
    dead.complete(null);

    assertThatThrownBy(transfer::run).hasMessageContaining("backup");
    await().atMost(PATIENCE).ignoreExceptionsMatching(
        e -> e instanceof RequestFailedException failed && failed.isRetryable())
        .untilAsserted(transfer::run);
    awaitInBoth(2);
    assertThat(backup).isCompletedExceptionally();
    assertThat(directory.resolve("lost")).doesNotExist();
    assertThat(hosts.backup()).isNotEmptyDirectory();
  }

  @Test
  void theCommandLineSavesTransactionsWhole() throws Exception {
    create("east", "multi-paxos", "n2");
    create("west", "multi-paxos", "n3");
    StateClient<Wallets> old = wallets();
    Path backup = directory.resolve("backup");
    AtomicLong ended = new AtomicLong();
    List<CompletableFuture<Void>> load = Stream.of("a", "b", "c", "d")
        .map(account -> CompletableFuture.runAsync(() -> {
          while (!Files.exists(backup)) {
            old.transactions().begin(GROUPS.stream()
                .map(group -> Map.entry(group, new Book(account, 1, ""))).toList()).commit();
            ended.incrementAndGet();
          }
        }, task -> new Thread(task).start())).toList();
    try (old) {
      await().atMost(PATIENCE).until(() -> ended.get() > 20);
      saveWithCommandLine(backup);
      load.forEach(CompletableFuture::join);
    }

    hosts.restore(backup);
    List<Long> totals = await().atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(RequestFailedException.class)
        .until(() -> wallets().transactInEachGroup(Total::new), any -> true);
    assertThat(totals.get(0)).isPositive().isEqualTo(totals.get(1));
  }

  private void saveWithCommandLine(Path backup) throws Exception {
    NodeConfig config = ConfigurationLoader.required(
        Examples.root().resolve("examples/hosts/h1.properties"), Map.of());
    String address = "127.0.0.1:" + FreePorts.find(1).get(0);
    try (ServerMetrics metrics = new ServerMetrics(); AdminServer admin =
        new AdminServer((ServerHost) hosts.host("n1"), metrics, config, () -> Health.GOOD)) {
      admin.start(PeerAddress.parse(address));
      assertThat(Main.commandLine().execute("backup", "--server", address, "" + backup)).isZero();
    }
  }
}
