package io.synod.tools.bench.commit;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.Wait;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.commit.Finisher;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import io.synod.typed.commit.Transactions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three hosts in this process, with two groups whose leaders and client are at the first one. */
final class Banks implements AutoCloseable {
  private static final Types<Bank> TYPES =
      Types.of(1, Bank.class).add(2, Book.class).addAll(100, Transactions.TYPES);
  private static final List<NodeId> NAMES =
      List.of(NodeId.of("h1"), NodeId.of("h2"), NodeId.of("h3"));
  /** Short, so that a measurement includes the work of forgetting. */
  private static final Duration LIFETIME = Duration.ofSeconds(3);

  private final List<Host> hosts = new ArrayList<>();
  private final Map<String, TypedClient<Bank>> groups = new ConcurrentHashMap<>();
  private final TransactionClient client = new TransactionClient(groups::get).lifetime(LIFETIME);

  record Bank(Map<String, Long> accounts, Transactions transactions) implements Transactions.In {}

  record Book(String account, long amount) implements Part<Bank, Long> {
    @Override
    public List<String> keys() {
      return List.of(account);
    }

    @Override
    public Long prepare(Bank bank, Context context) {
      return bank.accounts.getOrDefault(account, 0L);
    }

    @Override
    public void commit(Bank bank, Context context) {
      bank.accounts.merge(account, amount, Long::sum);
    }
  }

  /** Blocks until both groups have a leader. */
  void start(Path directory) throws Exception {
    List<NodeAddresses> addresses = NodeAddresses.free(NAMES.size());
    String members = IntStream.range(0, NAMES.size())
        .mapToObj(i -> NAMES.get(i) + "@" + addresses.get(i).listen())
        .collect(Collectors.joining(","));
    for (NodeId name : NAMES) {
      hosts.add(Synod.host().set("synod.cluster", "bench").set("synod.node", name.name())
          .set("synod.members", members)
          .set("synod.data", directory.resolve(name.name()).toString())
          .machines(group -> new TypedStateMachine<>(TYPES, new Bank(Map.of(), new Transactions())))
          .onReplica((group, node) -> node.addListener(new Finisher(typed(node), client))).start());
    }
    Host first = hosts.get(0);
    if (!Wait.until(Duration.ofMinutes(1), 10, () -> first.hosts().size() == NAMES.size())) {
      throw new IllegalStateException("the hosts have not found each other: " + first.hosts());
    }
    for (String group : List.of("a", "b")) {
      first.create(GroupSpec.named(group).on(NAMES)).toCompletableFuture().get();
      groups.put(group, typed(first.replica(group).toCompletableFuture().get().orElseThrow()));
    }
  }

  private static TypedClient<Bank> typed(Node node) {
    return new TypedClient<>(TYPES, node::submit, node::read);
  }

  void command() {
    groups.get("a").submit(new Book("single", 1));
  }

  /** What no transaction can beat. */
  void commandInEach() {
    Book book = new Book("single", 1);
    groups.get("a").submitAsync(book).thenCombine(groups.get("b").submitAsync(book), Long::sum)
        .toCompletableFuture().join();
  }

  CompletableFuture<TransactionResult> transfer(long account) {
    String key = Long.toString(account);
    return client.begin(Map.of("a", new Book(key, -1), "b", new Book(key, 1))).commitAsync()
        .toCompletableFuture();
  }

  @Override
  public void close() {
    hosts.forEach(Host::close);
  }
}
