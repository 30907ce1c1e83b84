package io.synod.typed;

import io.synod.api.host.Host;
import io.synod.api.host.KeyHash;
import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.ReadMode;
import io.synod.typed.cache.LeaseClient;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.LockWait;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import io.synod.typed.commit.Transactions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The client of a typed state: commands, queries, cached reads, watches, transactions and the feed
 * of changes. In hosts it finds each group wherever its replicas are, and follows moves.
 *
 * <pre>{@code
 * var bank = StateClient.of(Bank.TYPES, host).sharded(List.of("east", "west"), "accounts/*");
 * bank.transact(new Book("ann", -30), new Book("bob", 30));
 * long left = bank.query(new Balance("ann"));
 * }</pre>
 *
 * <p>Any thread may call; share one client. Methods that return an answer block, so do not call
 * them in a state machine, or in a callback of a node. A command or transaction that has returned
 * is durable.
 *
 * <p>Each request that fails throws a {@link RequestFailedException}, which says whether to try
 * again. Mistakes of the program are other exceptions, and nothing is sent: an {@link
 * IllegalArgumentException} for a request that cannot be encoded or has not exactly one group, and
 * an {@link IllegalStateException} if the state lacks the needed block, or this client is closed.
 *
 * @param <S> the state
 */
public final class StateClient<S> implements AutoCloseable {
  private static final int MAX_LISTED = 1_000;

  private final GroupClients<S> clients;
  private final Routing routing;

  private StateClient(GroupClients<S> clients, Routing routing) {
    this.clients = clients;
    this.routing = routing;
  }

  /**
   * A client that sends through a {@code Node} or a {@code SynodClient}. With a replica of a host,
   * or the client of one group, requests go to that group. Sends nothing.
   */
  public static <S> StateClient<S> of(Types<S> types, ClusterAccess cluster) {
    return new StateClient<>(new GroupClients<>(types, cluster),
        new FixedRouting(cluster.groupName().orElse(Routing.NO_GROUP)));
  }

  /** A client that sends through a host. Go on with {@link #group} or {@link #sharded}. */
  public static <S> StateClient<S> of(Types<S> types, Host host) {
    return of(types, host.client());
  }

  /** A view of this client that sends all requests to that group. Cheap; sends nothing. */
  public StateClient<S> group(String name) {
    clients.access(name); // refuses a wrong name
    return new StateClient<>(clients, new FixedRouting(name));
  }

  /**
   * A view of this client that chooses one of these groups by the {@linkplain Keyed keys} of each
   * request. With the pattern {@code accounts/*}, the key {@code accounts/ann} and all below it are
   * in the group that {@link KeyHash} gives to {@code ann}. Keys beside the patterns do not count.
   * A request with a wider key, such as {@code accounts}, is refused, because no single group has
   * its answer.
   *
   * <p><b>Never change the groups or their order</b>: no data follows its key to another group.
   */
  public StateClient<S> sharded(List<String> groups, String... patterns) {
    return new StateClient<>(clients, KeyRouting.of(groups, List.of(patterns)));
  }

  private TypedClient<S> clientOf(Object request) {
    return clients.plain(routing.groupOf(request));
  }

  /** Applies a command at most once. It revokes leases, and waits for locks, on its keys. */
  public <R> R submit(Command<? super S, R> command) throws RequestFailedException {
    return clientOf(command).submit(command);
  }

  /** As {@link #submit}, without waiting; see {@link TypedClient#submitAsync} for the order. */
  public <R> CompletionStage<R> submitAsync(Command<? super S, R> command) {
    return clientOf(command).submitAsync(command);
  }

  /** Answers a query linearizably. */
  public <R> R query(Query<? super S, R> query) throws RequestFailedException {
    return clientOf(query).query(query);
  }

  /** As {@link #query}, without waiting. */
  public <R> CompletionStage<R> queryAsync(Query<? super S, R> query) {
    return queryAsync(ReadMode.LINEARIZABLE, query);
  }

  /** The same in another mode. */
  public <R> CompletionStage<R> queryAsync(ReadMode mode, Query<? super S, R> query) {
    return clientOf(query).queryAsync(mode, InstanceId.NONE, query);
  }

  /**
   * Answers a repeated query from memory, under a lease; {@link LeaseClient} says which clocks that
   * relies on. The state needs {@link Leases}. The cache has at most 16 MiB for each group.
   */
  public <R> R cached(Query<? super S, R> query) throws RequestFailedException {
    return clients.cached(routing.groupOf(query), query);
  }

  /**
   * Calls {@code listener} with the answer to a query, and whenever it has changed; of changes that
   * follow each other closely, perhaps only with the last one. Calls come one after the other, on
   * any thread. They may block, and use this client.
   */
  public <R> Watch watch(Query<? super S, R> query, Consumer<? super R> listener) {
    return watch(query, Duration.ZERO, listener);
  }

  /** The same with a pause after each answer, which saves work in a busy group. */
  public <R> Watch watch(
      Query<? super S, R> query, Duration interval, Consumer<? super R> listener) {
    return clients.watch(routing.groupOf(query), query, interval, listener);
  }

  /**
   * Commits all parts, each in its group, or none. After a conflict, or if a group was unavailable,
   * it begins again, for a few seconds. The state needs {@link Transactions}.
   *
   * @return has the {@linkplain TransactionResult#value(Part) value} of each part
   */
  @SafeVarargs
  public final TransactionResult transact(Part<? super S, ?>... parts)
      throws RequestFailedException {
    List<Map.Entry<String, Part<? super S, ?>>> placed = new ArrayList<>();
    for (Part<? super S, ?> part : parts) {
      placed.add(Map.entry(routing.groupOf(part), part));
    }
    return transact(placed);
  }

  /** The same with the name of a group for each part. */
  public TransactionResult transact(
      List<? extends Map.Entry<String, ? extends Part<? super S, ?>>> parts)
      throws RequestFailedException {
    return LockWait.commit(() -> transactions().begin(parts));
  }

  /**
   * One transaction with a part in each group of this view, as for a sum over all shards.
   *
   * @param part makes a new part at each call
   * @return the values, which are those of one moment, in the order of the groups
   */
  public <R> List<R> transactInEachGroup(Supplier<? extends Part<? super S, R>> part)
      throws RequestFailedException {
    List<Map.Entry<String, Part<? super S, R>>> placed = new ArrayList<>();
    routing.groups().forEach(group -> placed.add(Map.entry(group, part.get())));
    TransactionResult result = transact(placed);
    return placed.stream().map(one -> result.<R>value(one.getValue())).toList();
  }

  /** For transactions that do not block, have another lifetime, or whose outcome was unknown. */
  public TransactionClient transactions() {
    return clients.transactions();
  }

  /** The transactions that hold locks in each group of this view: the oldest 1,000 at most. */
  public Map<String, List<Transactions.Open>> openTransactions() throws RequestFailedException {
    Map<String, List<Transactions.Open>> all = new LinkedHashMap<>();
    routing.groups().forEach(group -> all.put(
        group, clients.forTransactions(group).query(new Transactions.ListOpen(MAX_LISTED))));
    return all;
  }

  /**
   * The changes after a position, such as {@link Position#START}. Sends nothing.
   *
   * @throws IllegalStateException if this view has several groups, since each has its own log
   */
  public Feed feed(Position after) {
    String group = onlyGroup();
    return new Feed(clients.types(), () -> clients.access(group), after);
  }

  /**
   * Reads the whole state of the group at one position, in pages, and blocks meanwhile. Use it to
   * begin a feed whose start is no longer in the log.
   *
   * @param wanted names the receivers, as in {@code copy -> copy.table(Bank::accounts, map::put)}
   * @return the changes that follow that state
   * @throws RequestFailedException discard what the receivers have got
   * @throws IllegalArgumentException if the state needs a record or constant that the types lack
   */
  public Feed copy(UnaryOperator<StateCopy<S>> wanted) throws RequestFailedException {
    ClusterAccess group = clients.access(onlyGroup());
    try {
      return feed(wanted.apply(StateCopy.of(clients.types())).read(group::readLog));
    } catch (IOException e) {
      throw new QueryFailedException(!(e instanceof StateStream.RefusedException), e.getMessage());
    }
  }

  private String onlyGroup() {
    if (routing.groups().size() > 1) {
      throw new IllegalStateException("each group has its own log: name one with group(name)");
    }
    return routing.groups().get(0);
  }

  /**
   * Ends this client and all its views, with their watches and leases. The node, host or {@code
   * SynodClient} stays open. Does not wait. Idempotent.
   */
  @Override
  public void close() {
    clients.close();
  }
}
