package io.synod.admin;

import io.synod.admin.http.AdminResponse;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Limits the time for an answer of a loop. */
final class Answers {
  static final long SOON_SECONDS = 5;

  private Answers() {}

  /** For answers that the node's loop gives without other nodes. */
  static <T> CompletionStage<T> soon(CompletionStage<T> answer) {
    return within(SOON_SECONDS, "node", answer);
  }

  static <T> CompletionStage<T> within(long seconds, String asked, CompletionStage<T> answer) {
    return answer.toCompletableFuture().copy().orTimeout(seconds, TimeUnit.SECONDS)
        .exceptionally(failure -> {
          throw AdminResponse.cause(failure) instanceof TimeoutException
              ? new IllegalStateException(
                  "the " + asked + "'s loop did not answer within " + seconds + " s", failure)
              : new CompletionException(failure);
        });
  }
}
