package io.synod.typed.cache;

import io.synod.api.replication.Outcome;
import io.synod.typed.ClientTime;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Context;
import io.synod.typed.Keys;
import io.synod.typed.Query;
import io.synod.typed.QueryFailedException;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import io.synod.typed.commit.LockWait;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client that answers repeated queries from its own memory, under {@link Leases}. Its commands
 * first revoke the leases of others. It waits for locks as a {@link TypedClient} does.
 *
 * <p>Answers are linearizable while no monotonic clock of a client or node drifts more than
 * {@link Leases.Terms#driftPercent}. A paused process is safe. <b>A suspended machine is not</b>,
 * because its clock stops. An answer for which the query has read its {@link Context} is not
 * cached. One that contains a collection or an array is copied for each caller.
 *
 * <p>Any thread may call. Methods that return no stage may block, also if the thread is
 * interrupted; do not call them in callbacks of the node or client. Stages complete on the thread
 * of these callbacks. Leases are commands, so a client needs the role {@code write}. After
 * {@link #close}, new requests fail with an {@link IllegalStateException}. Those that have begun
 * still get their results, but no leases.
 *
 * @param <S> the state
 */
public final class LeaseClient<S extends Leases.In> implements AutoCloseable {
  private static final long USUAL_BYTES = 16L << 20;
  private static final String CLOSED = "this LeaseClient is closed";

  private final Link link;
  private final Answers answers;
  private final Holder holder;
  private final Reads reads;
  private final Writes writes;
  private final LockWait locks;
  private volatile boolean closed;

  /** What a lease allows. Each one is revoked when another client wants to write. */
  public enum Mode {
    /** Many clients may cache. */
    READ,
    /** Only this client caches, and keeps the lease while it writes. Others ask the cluster. */
    WRITE
  }

  /** As for a {@link TypedClient}, with a cache of 16 MiB. */
  public LeaseClient(Types<S> types, TypedClient.Submitter submitter, TypedClient.Reader reader) {
    this(types, submitter, reader, USUAL_BYTES);
  }

  /**
   * With another limit for the cache.
   *
   * @param cacheBytes each entry counts with its encoded query and answer, and 200 bytes more
   * @throws IllegalArgumentException if that is negative, or {@link Leases#TYPES} have no numbers
   */
  public LeaseClient(
      Types<S> types, TypedClient.Submitter submitter, TypedClient.Reader reader, long cacheBytes) {
    this(ClientTime.REAL.names().get(),
        new Link(types, new Endpoint(submitter::submit, reader::read), ClientTime.REAL),
        cacheBytes);
    types.encode(new LeaseCommands.Release(List.of()));
  }

  /** No other client may ever have that name. */
  LeaseClient(String name, Link link, long cacheBytes) {
    if (cacheBytes < 0) {
      throw new IllegalArgumentException("a cache cannot have " + cacheBytes + " bytes");
    }
    this.link = link;
    this.answers = new Answers(cacheBytes);
    this.holder = new Holder(name, link, answers);
    this.reads = new Reads(link, holder, answers);
    this.writes = new Writes(link, holder, true);
    this.locks = link.newLockWait();
  }

  /**
   * Answers from the cache. Otherwise takes a read lease on the {@linkplain io.synod.typed.Keyed
   * keys} of the query if it can, and asks the cluster. Never waits for other holders.
   *
   * @throws QueryFailedException if there is no answer
   * @throws CommandFailedException if this client may not take leases
   */
  @SuppressWarnings("unchecked") // an equal query has had this answer
  public <R> R query(Query<? super S, R> query) {
    Answers.Cached cached = current(query);
    return cached != null ? (R) cached.value().get() : join(queryAsync(query));
  }

  /** As {@link #query}, without waiting; the stage fails with the same exceptions. */
  @SuppressWarnings("unchecked") // as above
  public <R> CompletionStage<R> queryAsync(Query<? super S, R> query) {
    Answers.Cached cached = current(query);
    if (cached != null) {
      return CompletableFuture.completedFuture((R) cached.value().get());
    }
    Link.Question<R> question;
    try {
      question = new Link.Question<>(query, link.types().encode(query));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
    cached = current(ByteBuffer.wrap(question.encoded()));
    if (cached != null) {
      return CompletableFuture.completedFuture((R) cached.value().get());
    }
    List<String> keys = Lease.keysFor(query);
    return begin(caller -> reads.query(question, closed ? List.of() : keys, caller));
  }

  private Answers.Cached current(Object query) {
    Answers.Cached cached = answers.get(query);
    return cached != null && cached.lease().use(link.now()) ? cached : null;
  }

  /**
   * Applies a command at most once, when all who have cached its keys have released them, or have
   * been silent for the duration of a lease. Returns when it is durable.
   *
   * @throws CommandFailedException if there is no result; says whether the command took effect
   */
  public <R> R submit(Command<? super S, R> command) {
    return join(submitAsync(command));
  }

  /** As {@link #submit}, without waiting; see {@link TypedClient#submitAsync} for the order. */
  public <R> CompletionStage<R> submitAsync(Command<? super S, R> command) {
    if (closed) {
      return CompletableFuture.failedStage(new IllegalStateException(CLOSED));
    }
    Supplier<CompletionStage<Outcome>> sender = writes.sender(command);
    return locks.repeatInOrder(
        () -> sender.get().thenCompose(outcome -> link.replies().result(command, outcome)));
  }

  /**
   * Takes one lease for a key and all below it, which serves later queries and commands until it is
   * revoked or no longer used. A write lease waits for other holders, as a command does.
   *
   * @return false if a writer wants the key, or there are too many leases. Fails with a
   *     {@link CommandFailedException} if the request does
   */
  public CompletionStage<Boolean> lease(String key, Mode mode) {
    List<String> keys = Keys.trimmed(List.of(key));
    Consumer<CompletableFuture<Boolean>> request = switch (mode) {
      case READ -> caller -> reads.lease(keys, caller);
      case WRITE -> caller -> WriteLeaseRequest.begin(link, holder, keys, caller);
    };
    return begin(caller -> {
      if (closed) {
        link.tell(caller, false, null);
      } else {
        request.accept(caller);
      }
    });
  }

  private <R> CompletionStage<R> begin(Consumer<CompletableFuture<R>> request) {
    return closed ? CompletableFuture.failedFuture(new IllegalStateException(CLOSED))
        : locks.repeatAsync(() -> attempt(request));
  }

  private <R> CompletionStage<R> attempt(Consumer<CompletableFuture<R>> request) {
    CompletableFuture<R> caller = new CompletableFuture<>();
    link.step(() -> request.accept(caller));
    return caller;
  }

  private static <R> R join(CompletionStage<R> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Empties the cache, and sends the release of all leases. Does not wait. Idempotent. */
  @Override
  public void close() {
    link.step(() -> {
      closed = true;
      holder.releaseAll();
    });
  }
}
