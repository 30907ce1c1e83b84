package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.CommandFailedException.Effect;
import io.synod.typed.codec.Codec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decodes what one group sends to a client. If that fails, it asks the group for its layout, and
 * from then on leaves out the fields of later versions of the application. Any thread may call.
 */
public final class Replies {
  private final Types<?> own;
  private final TypedClient.Reader group;
  private volatile Types<?> types;

  public Replies(Types<?> own, TypedClient.Reader group) {
    this.own = own;
    this.group = group;
    this.types = own;
  }

  /** They can decode all that has been decoded here. */
  public Types<?> types() {
    return types;
  }

  /** The stage fails as {@link Requests#result} does. */
  public <R> CompletableFuture<R> result(Command<?, R> command, Outcome outcome) {
    try {
      return CompletableFuture.completedFuture(Requests.result(types, command, outcome));
    } catch (CommandFailedException e) {
      if (!(outcome instanceof Outcome.Applied applied) || !Codec.hasValue(applied.result())) {
        return CompletableFuture.failedFuture(e);
      }
      return learn(applied.instance(), e).thenApply(obstacle -> {
        if (obstacle.isPresent()) {
          throw new CommandFailedException(
              Effect.APPLIED, null, e.getMessage() + ". " + obstacle.get().getMessage());
        }
        return Requests.result(types, command, outcome);
      });
    }
  }

  /** The stage fails as {@link Requests#answer} does. */
  public <R> CompletableFuture<R> answer(Query<?, R> query, ReadOutcome outcome) {
    try {
      return CompletableFuture.completedFuture(Requests.answer(types, query, outcome));
    } catch (QueryFailedException e) {
      return outcome instanceof ReadOutcome.Answer answer && Codec.hasValue(answer.result())
          ? again(answer.index(), e, () -> Requests.answer(types, query, outcome))
          : CompletableFuture.failedFuture(e);
    }
  }

  /** Repeats a decoding that has failed, with the layout that the group has at that instance. */
  <R> CompletableFuture<R> again(InstanceId at, QueryFailedException first, Supplier<R> decoding) {
    return learn(at, first).thenApply(obstacle -> {
      if (obstacle.isPresent()) {
        throw new QueryFailedException(
            obstacle.get().kind(), first.getMessage() + ". " + obstacle.get().getMessage());
      }
      return decoding.get();
    });
  }

  /** Completes with the reason if there is no layout. */
  private CompletableFuture<Optional<QueryFailedException>> learn(
      InstanceId at, RequestFailedException cause) {
    if (types.later().isPresent() && Codec.lacksType(cause)) { // no newer layout would help
      return CompletableFuture.completedFuture(Optional.empty());
    }
    ReadMode mode = at.equals(InstanceId.NONE) ? ReadMode.LINEARIZABLE : ReadMode.STALE;
    return CompletableFuture.completedFuture(LayoutQuery.question(own))
        .thenCompose(question -> group.read(mode, at, question))
        .exceptionally(failure -> new ReadOutcome.Unavailable(String.valueOf(failure.getCause())))
        .thenApply(this::adopt);
  }

  private synchronized Optional<QueryFailedException> adopt(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Unavailable unavailable) {
      return Optional.of(new QueryFailedException(
          true, "The schema of the cluster is not available: " + unavailable.detail()));
    }
    Optional<Layout> layout = outcome instanceof ReadOutcome.Answer answer
        ? LayoutQuery.read(answer.result()) : Optional.empty();
    if (layout.isEmpty()) {
      return Optional.of(new QueryFailedException(false,
          "The node does not tell its schema: update this client, or upgrade Synod at the nodes"));
    } else if (layout.get().version() >= types.version() && !layout.equals(types.later())) {
      types = own.reading(layout.get()); // queries and their types may come within a version
    }
    return Optional.empty();
  }

  /** Blocks for a stage of this class, and throws its failure. */
  static <R> R await(
      CompletableFuture<R> decoded, Function<String, RequestFailedException> interrupted) {
    try {
      return decoded.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw interrupted.apply("interrupted while waiting for the schema of the cluster");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
