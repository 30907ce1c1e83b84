package io.synod.typed.cache;

import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Query;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The way of a {@link LeaseClient} to its cluster and its clock. All its parts run in
 * {@linkplain #step steps}, one at a time. Requests leave and callers hear results after a step,
 * because both may block.
 */
final class Link<S extends Leases.In> {
  private final Types<S> types;
  private final TypedClient.Submitter submitter;
  private final TypedClient.Reader reader;
  private final LongSupplier clock;
  private final Timers timers;
  private List<Runnable> afterwards;

  /** {@code bytes} is the size of query and answer. */
  record Answer<R>(R value, InstanceId index, long bytes) {}

  Link(Types<S> types, TypedClient.Submitter submitter, TypedClient.Reader reader,
      LongSupplier clock, Timers timers) {
    this.types = types;
    this.submitter = submitter;
    this.reader = reader;
    this.clock = clock;
    this.timers = timers;
  }

  /** Any thread, outside of steps. */
  void step(Runnable body) {
    List<Runnable> tasks = new ArrayList<>();
    synchronized (this) {
      afterwards = tasks;
      body.run();
    }
    tasks.forEach(Runnable::run);
  }

  /** Any thread. */
  long now() {
    return clock.getAsLong();
  }

  void after(long nanos, Runnable task) {
    timers.after(nanos, () -> step(task));
  }

  <R> void submit(Command<? super S, R> command, BiConsumer<R, Throwable> then) {
    call(() -> new TypedClient<>(types, submitter, reader).submitAsync(command), then);
  }

  /** Submits a command as the holder of that lease. */
  <R> void write(String lease, Command<? super S, R> command, BiConsumer<R, Throwable> then) {
    TypedClient.Submitter wrapped =
        plain -> submitter.submit(types.encode(new LeaseCommands.Write(lease, command)));
    call(() -> new TypedClient<>(types, wrapped, reader).submitAsync(command), then);
  }

  <R> void read(ReadMode mode, InstanceId minIndex, Query<? super S, R> query,
      BiConsumer<Answer<R>, Throwable> then) {
    call(() -> {
      byte[] encoded = types.encode(query);
      CompletionStage<ReadOutcome> outcome = reader.read(mode, minIndex, encoded);
      return new TypedClient<>(types, submitter, (same, index, bytes) -> outcome)
          .queryAsync(mode, minIndex, query).thenCombine(outcome, (value, raw) -> {
            ReadOutcome.Answer answer = (ReadOutcome.Answer) raw;
            long bytes = (long) encoded.length + answer.result().length;
            return new Answer<R>(value, answer.index(), bytes);
          });
    }, then);
  }

  private <R> void call(Supplier<CompletionStage<R>> request, BiConsumer<R, Throwable> then) {
    afterwards.add(() -> CompletableFuture.completedStage(request).thenCompose(Supplier::get)
        .whenComplete((result, failure) -> step(() -> then.accept(
            result, failure instanceof CompletionException ? failure.getCause() : failure))));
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
        && Leases.LEASED.equals(failure.getMessage());
  }
}
