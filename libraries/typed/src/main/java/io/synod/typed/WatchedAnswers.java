package io.synod.typed;

import io.synod.api.replication.ReadOutcome;
import io.synod.typed.codec.Codec;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives a {@link Watch} each answer as the version of its client would have it, so that a change of
 * a later field is no change. For one read at a time.
 */
final class WatchedAnswers {
  private final Types<?> own;
  private final Replies replies;
  private final Query<?, ?> query;
  /** The last answer and its translation, because most reads bring the same one again. */
  private byte[] sent;
  private byte[] translated;

  WatchedAnswers(Types<?> own, Replies replies, Query<?, ?> query) {
    this.own = own;
    this.replies = replies;
    this.query = query;
  }

  /** An answer that cannot be read becomes a failed read, which the watch shows and repeats. */
  CompletionStage<ReadOutcome> translate(ReadOutcome outcome) {
    if (!(outcome instanceof ReadOutcome.Answer answer) || !Codec.hasValue(answer.result())) {
      return CompletableFuture.completedFuture(outcome);
    } else if (Arrays.equals(sent, answer.result())) {
      return CompletableFuture.completedFuture(new ReadOutcome.Answer(answer.index(), translated));
    }
    return replies.answer(query, answer).<ReadOutcome>thenApply(value -> {
      sent = answer.result();
      translated = replies.types().later().isEmpty() ? sent
          : own.use(codec -> codec.encodeAnswer(query, value, own.version()));
      return new ReadOutcome.Answer(answer.index(), translated);
    }).exceptionally(failure -> new ReadOutcome.Failed(failure.getCause().getMessage()));
  }
}
