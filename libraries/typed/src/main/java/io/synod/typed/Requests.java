package io.synod.typed;

import io.synod.api.format.Feature;
import io.synod.api.message.KnownError;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.CommandFailedException.Effect;
import io.synod.typed.codec.Codec;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Decodes commands and outcomes for clients. Any thread may call. */
public final class Requests {
  private Requests() {}

  /** The command that {@link Types#encode} has turned into these bytes. */
  public static Command<?, ?> command(Types<?> types, byte[] encoded) {
    return types.decode(Command.class, encoded, types.version());
  }

  /** Throws a {@link CommandFailedException} if the outcome has no result. */
  @SuppressWarnings("unchecked") // the codec uses the result type of the command
  public static <R> R result(Types<?> types, Command<?, R> command, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      try {
        return (R) types.use(codec -> codec.decodeResult(command, applied.result()));
      } catch (Codec.ResultNotEncodedException e) {
        throw causedBy(
            e, new CommandFailedException(Effect.APPLIED, null, "no result: " + e.getMessage()));
      }
    } else if (outcome instanceof Outcome.ResultDropped dropped) {
      throw new CommandFailedException(Effect.APPLIED, null, dropped.detail());
    } else if (outcome instanceof Outcome.Rejected rejected) {
      boolean early = KnownError.of(rejected.detail()) == KnownError.UNDECODABLE
          && types.use(codec -> codec.needsOrdinaryValues(command));
      throw new CommandFailedException(Effect.NONE, rejected.reason(), rejected.detail() + (early
          ? ". " + Feature.ORDINARY_VALUES.refusal("A collection or date in a generic field")
          : ""));
    }
    throw new CommandFailedException(
        Effect.UNKNOWN, null, ((Outcome.Indeterminate) outcome).detail());
  }

  /** As {@link Replies#result}, for the bytes of {@link Execution#encodeResult}. */
  public static <R> CompletableFuture<R> result(
      TypedClient<?> client, Command<?, R> command, byte[] encoded) {
    return client.replies().result(command, new Outcome.Applied(InstanceId.NONE, encoded));
  }

  /** Throws a {@link QueryFailedException} if the outcome has no answer. */
  @SuppressWarnings("unchecked") // the codec uses the result type of the query
  public static <R> R answer(Types<?> types, Query<?, R> query, ReadOutcome outcome) {
    byte[] answer = answered(outcome).result();
    try {
      return (R) types.use(codec -> codec.decodeResult(query, answer));
    } catch (Codec.ResultNotEncodedException e) {
      throw causedBy(e, new QueryFailedException(Codec.isHeldBack(answer)
          ? RequestFailedException.Kind.CONFLICT : RequestFailedException.Kind.REFUSED,
          "no answer: " + e.getMessage()));
    }
  }

  /** The same without decoding. */
  static ReadOutcome.Answer answered(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Answer answer) {
      return answer;
    } else if (outcome instanceof ReadOutcome.Unavailable unavailable) {
      throw new QueryFailedException(true, unavailable.detail());
    }
    throw new QueryFailedException(false, ((ReadOutcome.Failed) outcome).detail());
  }

  /** Whether the group could not decode the command. */
  public static boolean isMalformed(CommandFailedException failure) {
    return KnownError.of(failure.getMessage()) == KnownError.UNDECODABLE;
  }

  /** Blocks. Throws a {@link QueryFailedException} if there is no outcome. */
  static <T> T awaitRead(CompletionStage<T> outcome) {
    try {
      return outcome.toCompletableFuture().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new QueryFailedException(true, "interrupted while waiting");
    } catch (ExecutionException e) {
      throw new QueryFailedException(true, "no outcome: " + e.getCause());
    }
  }

  /** Whether the query has read its {@link Context} for this answer, which must have a value. */
  public static boolean dependsOnContext(
      Types<?> types, Query<?, ?> query, ReadOutcome.Answer answer) {
    return types.use(codec -> codec.dependsOnContext(query, answer.result()));
  }

  /** Whether a query or an answer contains no collection, map or array. */
  public static boolean isImmutable(Types<?> types, Object value) {
    if (value instanceof Optional<?> optional) {
      return isImmutable(types, optional.orElse(null));
    } else if (value instanceof Record) {
      return types.use(codec -> codec.fieldValues(value, Integer.MAX_VALUE))
          .allMatch(field -> isImmutable(types, field));
    }
    return !(value instanceof Collection<?> || value instanceof Map<?, ?>
        || value instanceof byte[]);
  }

  static <E extends Exception> E causedBy(Exception cause, E failure) {
    failure.initCause(cause);
    return failure;
  }
}
