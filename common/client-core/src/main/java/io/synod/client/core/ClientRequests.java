package io.synod.client.core;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Admits the requests of callers, as {@code SynodClient} describes them. Any thread. */
public final class ClientRequests {
  private final InFlightLimit limit;
  private final LongSupplier nanos;
  private final Predicate<Pending<?>> engine;
  private final long requestNanos;
  private final long commandBytes;
  private final boolean waitWhenFull;

  /** {@code engine} takes a request, and is false if the client has ended. */
  ClientRequests(
      Settings settings, InFlightLimit limit, LongSupplier nanos, Predicate<Pending<?>> engine) {
    this.limit = limit;
    this.nanos = nanos;
    this.engine = engine;
    this.requestNanos = settings.nanos(CoreSettings.REQUEST_TIMEOUT);
    this.commandBytes = settings.get(CoreSettings.COMMAND_BYTES);
    this.waitWhenFull = "wait".equals(settings.get(CoreSettings.WHEN_FULL));
  }

  public CompletionStage<Outcome> submit(byte[] command) {
    if (command.length > commandBytes) {
      return rejected(Outcome.Rejected.Reason.TOO_LARGE, command.length
          + " bytes are more than synod.client.command-bytes = " + commandBytes);
    }
    if (!reserve(command.length)) {
      return rejected(Outcome.Rejected.Reason.OVERLOADED, "too much is outstanding: see "
          + "synod.client.outstanding and synod.client.outstanding-bytes");
    }
    PendingCommand pending =
        new PendingCommand(command.clone(), nanos.getAsLong() + requestNanos);
    if (!engine.test(pending)) {
      limit.release(1, command.length);
      return rejected(Outcome.Rejected.Reason.CLOSED, ClientCore.CLOSED);
    }
    return pending.stage();
  }

  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    if (query.length > commandBytes) {
      return CompletableFuture.completedStage(new ReadOutcome.Failed(
          query.length + " bytes are more than synod.client.command-bytes = " + commandBytes));
    }
    return ask(query.length, deadline -> PendingRead.of(mode, minIndex, query.clone(), deadline));
  }

  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    Objects.requireNonNull(after, "after");
    return ask(0, deadline -> new PendingLogRead(after, maxBytes, deadline));
  }

  private <T> CompletionStage<T> ask(int bytes, LongFunction<Question<T>> withDeadline) {
    boolean reserved = reserve(bytes);
    Question<T> pending = withDeadline.apply(nanos.getAsLong() + requestNanos);
    if (!reserved) {
      return CompletableFuture.completedStage(pending.unavailable("too much is outstanding: see"
          + " synod.client.outstanding and synod.client.outstanding-bytes"));
    } else if (!engine.test(pending)) {
      limit.release(1, bytes);
      return CompletableFuture.completedStage(pending.closed());
    }
    return pending.stage();
  }

  public int outstanding() {
    return limit.count();
  }

  private boolean reserve(int bytes) {
    return waitWhenFull ? limit.reserve(bytes, requestNanos) : limit.tryReserve(bytes);
  }

  private static CompletionStage<Outcome> rejected(
      Outcome.Rejected.Reason reason, String detail) {
    return CompletableFuture.completedStage(new Outcome.Rejected(reason, detail));
  }
}
