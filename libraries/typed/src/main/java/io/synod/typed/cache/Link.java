package io.synod.typed.cache;

import io.synod.api.effect.Timers;
import io.synod.api.message.KnownError;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.ClientTime;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Query;
import io.synod.typed.Replies;
import io.synod.typed.Requests;
import io.synod.typed.Types;
import io.synod.typed.commit.LockWait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The way of a client to its cluster and its clock. All its parts run in {@linkplain #step steps},
 * one at a time. Requests leave and callers hear results after a step, because both may block. The
 * requests of one step leave in their order.
 */
final class Link {
  private final Types<?> types;
  private final Endpoint endpoint;
  private final Replies replies;
  private final LongSupplier clock;
  private final Timers timers;
  private Deque<Runnable> afterwards;

  /** A query, and its bytes at the moment of the call. The caller may change it afterwards. */
  record Question<R>(Query<?, R> query, byte[] encoded) {}

  record Answer<R>(R value, ReadOutcome.Answer encoded) {
    InstanceId index() {
      return encoded.index();
    }
  }

  Link(Types<?> types, Endpoint endpoint, ClientTime time) {
    this(types, endpoint, time.nanos(), time.timers());
  }

  Link(Types<?> types, Endpoint endpoint, LongSupplier clock, Timers timers) {
    this.types = types;
    this.endpoint = endpoint;
    this.replies = new Replies(
        types, (mode, least, query) -> endpoint.queries().read(mode, least, query));
    this.clock = clock;
    this.timers = timers;
  }

  Types<?> types() {
    return types;
  }

  Replies replies() {
    return replies;
  }

  /** Any thread, outside of steps. */
  void step(Runnable body) {
    Deque<Runnable> tasks = new ArrayDeque<>();
    step(body, tasks);
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private synchronized void step(Runnable body, Deque<Runnable> tasks) {
    afterwards = tasks;
    body.run();
  }

  /** Any thread. */
  long now() {
    return clock.getAsLong();
  }

  LockWait newLockWait() {
    return new LockWait(clock, timers);
  }

  Timers.Timer after(long nanos, Runnable task) {
    return timers.after(nanos, () -> step(task));
  }

  <R> void submit(Command<Leases.In, R> command, BiConsumer<R, Throwable> then) {
    call(() -> endpoint.commands().apply(types.encode(command))
        .thenApply(outcome -> Requests.result(types, command, outcome)), then);
  }

  /** Submits a command of the application, under that lease if there is one. */
  void write(Optional<String> lease, byte[] command, BiConsumer<Outcome, Throwable> then) {
    call(() -> endpoint.commands().apply(lease.isEmpty() ? command
        : types.encode(new LeaseCommands.Write(lease.get(), Requests.command(types, command)))),
        then);
  }

  <R> void read(ReadMode mode, InstanceId minIndex, Query<?, R> query,
      BiConsumer<Answer<R>, Throwable> then) {
    call(() -> ask(mode, minIndex, new Question<>(query, types.encode(query))), then);
  }

  /** A linearizable read for the application. */
  <R> void read(Question<R> question, BiConsumer<Answer<R>, Throwable> then) {
    call(() -> ask(ReadMode.LINEARIZABLE, InstanceId.NONE, question), then);
  }

  private <R> CompletionStage<Answer<R>> ask(ReadMode mode, InstanceId least, Question<R> asked) {
    return endpoint.queries().read(mode, least, asked.encoded()).thenCompose(outcome ->
        replies.answer(asked.query(), outcome)
            .thenApply(value -> new Answer<>(value, (ReadOutcome.Answer) outcome)));
  }

  private <R> void call(Supplier<CompletionStage<R>> request, BiConsumer<R, Throwable> then) {
    Deque<Runnable> tasks = afterwards;
    tasks.add(() -> {
      CompletableFuture<R> answer =
          CompletableFuture.completedFuture(request).thenCompose(Supplier::get);
      // A closed node answers at once. Nested steps for all that waits would overflow the stack.
      Consumer<Runnable> next = answer.isDone() ? body -> step(body, tasks) : this::step;
      answer.whenComplete((result, failure) -> next.accept(() -> then.accept(
          result, failure instanceof CompletionException ? failure.getCause() : failure)));
    });
  }

  /** Gives a caller its result, or the failure if that is not null. */
  <R> void tell(CompletableFuture<R> caller, R result, Throwable failure) {
    afterwards.add(() -> {
      if (failure == null) {
        caller.complete(result);
      } else {
        caller.completeExceptionally(failure);
      }
    });
  }

  static boolean isRejected(Throwable failure, Outcome.Rejected.Reason reason) {
    return failure instanceof CommandFailedException failed
        && failed.reason().equals(Optional.of(reason));
  }

  /** Whether a command had no effect because of leases. */
  static boolean isHeldBack(Throwable failure) {
    return isRejected(failure, Outcome.Rejected.Reason.STATE_MACHINE)
        && KnownError.of(failure.getMessage()) == KnownError.LEASED;
  }
}
