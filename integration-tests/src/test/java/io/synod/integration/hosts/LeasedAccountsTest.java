package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.PATIENCE;
import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.Watch;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transaction;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import io.synod.typed.commit.Transactions;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases and transactions together, on real hosts. Each test has groups of its own. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LeasedAccountsTest {
  private static final Types<Bank> TYPES = Types.of(1, Bank.class).add(2, Book.class)
      .addAll(100, Counters.TYPES).addAll(200, Leases.TYPES).addAll(300, Transactions.TYPES);
  private static final Counters.Value BALANCE = new Counters.Value("account");

  private final Map<String, TypedClient<Bank>> groups = new ConcurrentHashMap<>();
  private final TransactionClient transactions = new TransactionClient(groups::get);
  private CounterHosts hosts;

  record Bank(Counters counters, Leases leases, Transactions transactions)
      implements Counters.In, Leases.In, Transactions.In {}

  record Book(long amount) implements Part<Bank, Void> {
    @Override
    public List<String> keys() {
      return BALANCE.keys();
    }

    @Override
    public Void prepare(Bank bank, Context context) {
      return null;
    }

    @Override
    public void commit(Bank bank, Context context) {
      new Counters.Add(BALANCE.name(), amount).apply(bank, context);
    }

    @Override
    public List<?> events(Bank bank) {
      return List.of(this);
    }
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    hosts = new CounterHosts(directory);
    hosts.machines = group ->
        new TypedStateMachine<>(TYPES, new Bank(new Counters(), new Leases(), new Transactions()));
    hosts.start(1, 2, 3);
    await().atMost(PATIENCE).until(() -> hosts.any().hosts().size() == 3);
  }

  @AfterAll
  void stop() {
    hosts.close();
  }

  private Node create(String name, String variant) {
    join(hosts.any().create(GroupSpec.named(name).variant(variant)));
    Node node = hosts.replica(name);
    groups.put(name, new TypedClient<>(TYPES, node::submit, node::read));
    return node;
  }

  private static void fill(LeaseClient<Bank> cache) {
    await().atMost(PATIENCE).until(() -> cache.queryAsync(BALANCE).toCompletableFuture().isDone());
  }

  @Test
  void aTransactionRevokesLeasesAndFollowersSeeOnlyItsEvents() {
    Node east = create("east", "multi-paxos");
    create("west", "vertical-paxos");
    try (LeaseClient<Bank> cache = new LeaseClient<>(TYPES, east::submit, east::read)) {
      fill(cache);

      assertThat(transactions.begin(Map.of("east", new Book(5), "west", new Book(-5))).commit())
          .hasToString("COMMITTED");

      assertThat(cache.query(BALANCE)).isEqualTo(5);
    }
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(
        ((LogOutcome.Commands) join(east.readLog(Position.START, 1 << 20))).commands())
        .allMatch(applied -> TYPES.command(applied).isEmpty())
        .flatMap(TYPES::events).containsExactly(new Book(5)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos"})
  void theLeaseOfASilentHolderEndsBeforeAWrite(String variant) {
    Node node = create(variant, variant);
    AtomicInteger allowed = new AtomicInteger(1);
    LeaseClient<Bank> cache = new LeaseClient<>(TYPES,
        command -> allowed.getAndDecrement() > 0 ? node.submit(command) : new CompletableFuture<>(),
        (mode, index, query) ->
            mode == ReadMode.STALE ? new CompletableFuture<>() : node.read(mode, index, query));
    join(node.read(TYPES.encode(BALANCE)));
    fill(cache);

    join(groups.get(variant).submitAsync(new Book(1)));

    assertThat(cache.queryAsync(BALANCE).toCompletableFuture().getNow(1L)).isOne();
  }

  @Test
  void queriesAndWatchesWaitForALock() {
    Node node = create("locked", "multi-paxos");
    create("partner", "multi-paxos");
    Transaction transfer =
        transactions.begin(Map.of("locked", new Book(7), "partner", new Book(-7)));
    TypedClient<Bank> partner = groups.put("partner", new TypedClient<>(TYPES,
        command -> CompletableFuture.completedStage(new Outcome.Indeterminate("away")), null));
    assertThat(transfer.commit().status()).isEqualTo(TransactionResult.Status.UNKNOWN);
    groups.put("partner", partner);
    TypedClient<Bank> reader = new TypedClient<>(TYPES, node::submit, (mode, index, query) ->
        node.read(mode, index, query).whenComplete((answer, failure) -> transfer.commitAsync()));
    List<Long> seen = new CopyOnWriteArrayList<>();
    Watch watch = groups.get("locked").watch(BALANCE, seen::add);

    try (watch) {
      assertThat(reader.query(BALANCE)).isEqualTo(7);
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(seen).containsExactly(7L));
    }
  }

  @Test
  void aBackupUnderTransfersKeepsTheTotal(@TempDir Path directory) throws Exception {
    List<String> names = List.of("from", "to");
    create("from", "cheap-paxos");
    create("to", "vertical-paxos");
    for (int i = 0; i < 8; i++) { // their snapshots come between those of the two
      join(hosts.any().create(GroupSpec.named("idle" + i).copies(1)));
    }
    AtomicBoolean running = new AtomicBoolean(true);
    CompletionStage<Void> transfers = transferWhile(running);
    await().atMost(PATIENCE).until(() -> groups.get("to").query(BALANCE) > 20);

    assertThat(join(hosts.any().backupAll(directory.resolve("backup"), line -> {}))).isEmpty();
    running.set(false);
    join(transfers);

    try (CounterHosts restored = new CounterHosts(directory, 1)) {
      restored.machines = hosts.machines;
      restored.start(1);
      for (String name : names) {
        try (InputStream file = Files.newInputStream(directory.resolve("backup/" + name + ".gz"))) {
          join(restored.any().restore(GroupSpec.named(name), file));
        }
        Node node = restored.replica(name);
        groups.put(name, new TypedClient<>(TYPES, node::submit, node::read));
      }
      names.forEach(name -> groups.get(name).query(new Transactions.ListOpen(10))
          .forEach(open -> transactions.outcome(open.id())));
      assertThat(groups.get("to").query(BALANCE)).isGreaterThan(20)
          .isEqualTo(-groups.get("from").query(BALANCE));
    }
  }

  private CompletionStage<Void> transferWhile(AtomicBoolean running) {
    return CompletableFuture.runAsync(() -> {
      while (running.get()) {
        join(transactions.begin(Map.of("from", new Book(-1), "to", new Book(1))).commit()
            .finished());
      }
    });
  }

  @Test
  void onlyAGroupWithoutRecordsCanBeDeleted() {
    create("used", "multi-paxos");
    create("unused", "multi-paxos");
    transactions.begin(Map.of("used", new Book(1))).commit();

    assertThatThrownBy(() -> join(hosts.any().change(new HostChange.Delete("used"))))
        .hasMessageContaining("records of 1 transactions");
    join(hosts.any().change(new HostChange.Delete("unused")));

    assertThat(groups.get("used").query(BALANCE)).isOne();
    await().atMost(PATIENCE).until(() -> hosts.any().group("unused").isEmpty());
  }
}
