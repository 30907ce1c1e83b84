package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.CommandFailedException.Effect;
import io.synod.typed.cache.Endpoint;
import io.synod.typed.cache.Leases;
import io.synod.typed.cache.Writes;
import io.synod.typed.commit.LockWait;
import io.synod.typed.commit.Transactions;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Submits commands and queries to a {@link TypedStateMachine}, through a {@link Node} of this
 * process or a client of another one:
 *
 * <pre>{@code
 * var shop = new TypedClient<>(Inventory.TYPES, node::submit, node::read);
 * int left = shop.submit(new Reserve("bolt", 3));
 * }</pre>
 *
 * <p>{@link StateClient} has these methods, and also groups, caches and transactions.
 *
 * <p>Any thread may call. {@link #submit} and {@link #query} block until the answer arrives, so do
 * not call them in a state machine, or on the event loop of a node.
 *
 * <p>A command first revokes the {@link Leases} on its keys. If a transaction has locked a key, a
 * request waits in a queue for up to 3 s, and then fails as a conflict.
 *
 * @param <S> the state
 */
public final class TypedClient<S> {
  private final Types<S> types;
  private final Function<Command<?, ?>, Supplier<CompletionStage<Outcome>>> commands;
  private final LockWait locks;
  private final Reader reader;
  private final Replies replies;
  private final ClientTime time;

  /** The method {@code submit} of a node or client. */
  @FunctionalInterface
  public interface Submitter {
    /** Submits an encoded command. */
    CompletionStage<Outcome> submit(byte[] command);
  }

  /** The method {@code read} of a node or client. */
  @FunctionalInterface
  public interface Reader {
    /** Submits an encoded query. */
    CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query);
  }

  /** {@code types} must have the same numbers as those of the state machine. */
  public TypedClient(Types<S> types, Submitter submitter, Reader reader) {
    this(types, submitter, reader, ClientTime.REAL);
  }

  TypedClient(Types<S> types, Submitter submitter, Reader reader, ClientTime time) {
    this.time = time;
    this.types = types;
    this.commands = Leases.In.class.isAssignableFrom(types.state())
        ? Writes.of(types, new Endpoint(submitter::submit, this::read), time)::sender
        : command -> sender(submitter, types.encode(command));
    this.locks = new LockWait(time.nanos(), time.timers());
    this.reader = reader;
    this.replies = new Replies(types, reader);
  }

  private static Supplier<CompletionStage<Outcome>> sender(Submitter submitter, byte[] command) {
    return () -> submitter.submit(command);
  }

  Replies replies() {
    return replies;
  }

  private boolean hasLocks() {
    return Transactions.In.class.isAssignableFrom(types.state());
  }

  private CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    return reader.read(mode, minIndex, query);
  }

  /**
   * Submits a command and waits for its result.
   *
   * @throws CommandFailedException if there is no result; says whether the command took effect
   */
  public <R> R submit(Command<? super S, R> command) throws CommandFailedException {
    return LockWait.repeat(() -> submitOnce(command));
  }

  private <R> R submitOnce(Command<? super S, R> command) {
    CompletionStage<Outcome> outcome = locks.onceInOrder(commands.apply(command));
    try {
      return Replies.await(replies.result(command, outcome.toCompletableFuture().get()),
          why -> new CommandFailedException(Effect.APPLIED, null, why));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(Effect.UNKNOWN, null, "interrupted while waiting");
    } catch (ExecutionException e) {
      throw new CommandFailedException(Effect.UNKNOWN, null, "no outcome: " + e.getCause());
    }
  }

  /**
   * As {@link #submit}, without waiting; the stage fails with the same exception. The commands of
   * one thread take effect in their order. In a state with {@link Leases} this holds for commands
   * of this client whose keys overlap. They wait for each other here, so wait for their results
   * before you close the node or client. Beyond 64 MiB they are rejected as overload.
   *
   * <p>To keep that order, a command stops waiting for a lock when its thread submits the next one.
   */
  public <R> CompletionStage<R> submitAsync(Command<? super S, R> command) {
    Supplier<CompletionStage<Outcome>> sender = commands.apply(command);
    Supplier<CompletionStage<R>> attempt =
        () -> sender.get().thenCompose(outcome -> replies.result(command, outcome));
    if (!hasLocks()) {
      return attempt.get();
    }
    return command instanceof Housekeeping
        ? locks.repeatAsync(attempt) : locks.repeatInOrder(attempt);
  }

  /**
   * Answers a query linearizably and waits for the answer.
   *
   * @throws QueryFailedException if there is no answer
   */
  public <R> R query(Query<? super S, R> query) throws QueryFailedException {
    return LockWait.repeat(() -> queryOnce(query));
  }

  private <R> R queryOnce(Query<? super S, R> query) {
    ReadOutcome outcome = Requests.awaitRead(
        send(query, ReadMode.LINEARIZABLE, InstanceId.NONE, types.encode(query)));
    return Replies.await(
        replies.answer(query, outcome), why -> new QueryFailedException(true, why));
  }

  private CompletionStage<ReadOutcome> send(
      Query<?, ?> query, ReadMode mode, InstanceId minIndex, byte[] encoded) {
    return query.getClass().isAnnotationPresent(Extension.class)
        ? ExtensionQuery.ask(types, encoded, bytes -> reader.read(mode, minIndex, bytes))
        : reader.read(mode, minIndex, encoded);
  }

  /**
   * Answers a query without waiting; the stage fails with {@link QueryFailedException}.
   *
   * @param minIndex used for {@link ReadMode#STALE} only
   */
  public <R> CompletionStage<R> queryAsync(
      ReadMode mode, InstanceId minIndex, Query<? super S, R> query) {
    byte[] encoded = types.encode(query);
    Supplier<CompletionStage<R>> attempt = () -> send(query, mode, minIndex, encoded)
        .thenCompose(outcome -> replies.answer(query, outcome));
    return hasLocks() ? locks.repeatAsync(attempt) : attempt.get();
  }

  /**
   * Calls {@code listener} with the answer to a query, and again each time the answer has changed,
   * for example when a key gets another value or a lock has ended. The connected node answers
   * as soon as its log has grown, with no message to others. Of changes that follow each other
   * closely, the listener may see only the last one. Calls come one after the other, on the thread
   * that completes reads. Reads that fail are repeated until the node or client ends; see
   * {@link Watch#problem} and {@link Watch#ended}.
   *
   * @return stops the calls when it is closed
   */
  public <R> Watch watch(Query<? super S, R> query, Consumer<? super R> listener) {
    return watch(query, Duration.ZERO, listener);
  }

  /**
   * The same with a pause after each answer, which saves work in a busy cluster.
   *
   * @param interval the least time between two reads
   */
  public <R> Watch watch(
      Query<? super S, R> query, Duration interval, Consumer<? super R> listener) {
    byte[] encoded = types.encode(query);
    WatchedAnswers answers = new WatchedAnswers(types, replies, query);
    return new Watch(query.getClass().getSimpleName(),
        (mode, index) -> send(query, mode, index, encoded).thenCompose(answers::translate),
        outcome -> listener.accept(Requests.answer(types, query, outcome)), interval, time);
  }

  /**
   * Tells all replicas that {@code node} runs this version of the application. When all members
   * that keep the state have done so, or the others have been removed, the version becomes active.
   * Replicas do this by themselves, except with {@link Types#announcedManually}.
   *
   * <p>The node does not have to know a leader, or to be a member yet: the announcement waits for
   * both. An auxiliary keeps no state and need not call; its announcement waits until it is given
   * another role.
   *
   * @param node the node of this process
   * @return completes with the version that is then active; fails if the node is closed before
   */
  public CompletionStage<Integer> announceVersion(Node node) {
    return new Announcer(types, () -> node.status().thenApply(Announcer.View::of), node::read,
        node::submit, time.timers()).start();
  }
}
