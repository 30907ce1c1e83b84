package io.synod.typed.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.typed.ClientTime;
import io.synod.typed.Command;
import io.synod.typed.Query;
import io.synod.typed.RequestFailedException;
import io.synod.typed.Requests;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Two groups of one replica and their clients, in virtual time. A message takes 1 to 5 ms. */
final class Banks implements Surroundings {
  private static final long EPOCH = Duration.ofDays(20_000).toMillis();
  private static final long MILLI = 1_000_000;

  private final Random random = new Random(1);
  private final TreeMap<Long, Queue<Runnable>> tasks = new TreeMap<>();
  private long now;
  private long lastArrival;

  final ClientTime time = new ClientTime(() -> now * MILLI, (nanos, task) -> {
    AtomicBoolean due = new AtomicBoolean(true);
    after(nanos / MILLI, () -> Optional.of(task).filter(any -> due.get()).ifPresent(Runnable::run));
    return () -> due.set(false);
  }, () -> "c" + random.nextInt());
  final Group east = new Group();
  final Group west = new Group();
  final TransactionClient transactions = transactions(
      name -> (name.equals("east") ? east : west).client(), Duration.ofSeconds(30));
  /** Of the steady transfers. */
  final List<TransactionResult> results = new ArrayList<>();
  long wallAhead;

  private record At(InstanceId instance, long timeMillis, long nowMillis, int logFormat,
      long tokenFloor) implements StateMachine.Context {}

  private record Alone(NodeId self, boolean leads, List<NodeId> replicas, boolean takesNotes,
      long nanos) implements StateMachine.Cluster {}

  private record Hosted(Group own, ClusterId hostsId, Optional<String> groupName)
      implements ClusterAccess {
    @Override
    public CompletionStage<Outcome> submit(byte[] command) {
      return own.submit(command);
    }

    @Override
    public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId least, byte[] query) {
      return own.read(mode, least, query);
    }

    @Override
    public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
      throw new UnsupportedOperationException("these groups keep no log");
    }
  }

  final class Group {
    final TypedStateMachine<Bank> machine = Bank.machine();
    int logFormat = Feature.HIGHEST_LEVEL;
    /** The silent one keeps version 2 from becoming active. */
    List<NodeId> replicas = List.of(NodeId.of("n1"), NodeId.of("silent"));
    long ahead;
    long tokenFloor;
    private long lastEntry = 1;
    private long instance;

    void runIn(long hosts, String name) {
      machine.background(new Hosted(this, new ClusterId(hosts), Optional.of(name)));
    }

    TypedClient<Bank> client() {
      return time.client(Bank.TYPES, this::submit, this::read);
    }

    CompletionStage<Outcome> submit(byte[] command) {
      return remote(() -> apply(command));
    }

    CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId least, byte[] query) {
      return remote(() -> new ReadOutcome.Answer(
          InstanceId.of(instance), machine.query(context(), ByteBuffer.wrap(query))));
    }

    private At context() {
      return new At(InstanceId.of(instance), lastEntry, EPOCH + ahead + now, logFormat, tokenFloor);
    }

    Outcome apply(byte[] command) {
      instance++;
      lastEntry = context().nowMillis();
      try {
        return new Outcome.Applied(
            InstanceId.of(instance), machine.apply(context(), ByteBuffer.wrap(command)));
      } catch (CommandRejectedException e) {
        return new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, e.getMessage());
      }
    }

    /** Without a client, so it does not wait. */
    <R> R apply(Command<? super Bank, R> command) {
      return Requests.result(Bank.TYPES, command, apply(Bank.TYPES.encode(command)));
    }

    <R> R query(Query<? super Bank, R> query) {
      return await(client().queryAsync(ReadMode.LINEARIZABLE, InstanceId.NONE, query));
    }

    private <T> CompletionStage<T> remote(Supplier<T> request) {
      CompletableFuture<T> answer = new CompletableFuture<>();
      lastArrival = Math.max(lastArrival, now + 1 + random.nextInt(5)); // keeps the order
      after(lastArrival - now, () -> {
        T result = request.get();
        after(1 + random.nextInt(5), () -> answer.complete(result));
        machine.note(new Alone(replicas.get(0), true, replicas, true, now * MILLI))
            .ifPresent(note -> machine.applyNote(ByteBuffer.wrap(note)));
      });
      return answer;
    }

    byte[] snapshot() throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      machine.snapshot().writeTo(out);
      return out.toByteArray();
    }

    void restore(byte[] snapshot) throws IOException {
      machine.restore(new ByteArrayInputStream(snapshot));
    }
  }

  Transaction transfer(String account, long amount) {
    return transactions.begin(
        Map.of("east", new Bank.Book(account, -amount), "west", new Bank.Book(account, amount)));
  }

  TransactionResult commit(Transaction transaction) {
    TransactionResult result = await(transaction.commitAsync());
    await(result.finished());
    return result;
  }

  /** Prepares a part in the east, as a client that dies afterwards. */
  TransactionId lock(Part<?, ?> part) {
    TransactionId id = transfer("any", 0).id();
    east.apply(new Prepare(id, "east", part));
    return id;
  }

  /** Each of these clients has an account of its own, and ends its locks late. */
  void transferSteadily() {
    TransactionClient slow = transactions(name -> {
      Group group = name.equals("east") ? east : west;
      return time.client(Bank.TYPES, command -> {
        CompletableFuture<byte[]> sent = new CompletableFuture<>();
        boolean ends = Requests.command(Bank.TYPES, command) instanceof Finish;
        after(random.nextInt(ends ? 80 : 10), () -> sent.complete(command));
        return sent.thenCompose(group::submit);
      }, group::read);
    }, Duration.ofSeconds(30));
    IntStream.range(0, 10).forEach(i -> transferAgain(slow, "a" + i));
    pass(200);
  }

  private void transferAgain(TransactionClient client, String account) {
    client.begin(Map.of("east", new Bank.Book(account, -1), "west", new Bank.Book(account, 1)))
        .commitAsync().thenCompose(result -> {
          results.add(result);
          return result.finished();
        }).thenRun(() -> transferAgain(client, account));
  }

  void pass(long millis) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    after(millis, () -> over.complete(null));
    await(over);
  }

  <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    while (!result.isDone()) {
      now = tasks.firstKey();
      tasks.remove(now).forEach(Runnable::run);
    }
    try {
      return result.join();
    } catch (CompletionException e) {
      throw (RuntimeException) e.getCause();
    }
  }

  static void assertFails(RequestFailedException.Kind kind, Supplier<?> request) {
    assertThatThrownBy(request::get).isInstanceOfSatisfying(
        RequestFailedException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  @Override
  public long timeMillis() {
    return EPOCH + wallAhead + now;
  }

  @Override
  public long monotonicMillis() {
    return now;
  }

  @Override
  public UUID unique() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  @Override
  public void after(long millis, Runnable task) {
    tasks.computeIfAbsent(now + millis, due -> new ArrayDeque<>()).add(task);
  }

  @Override
  public void limit(CompletableFuture<?> answer) {
    after(5_000, () -> answer.completeExceptionally(new TimeoutException()));
  }
}
