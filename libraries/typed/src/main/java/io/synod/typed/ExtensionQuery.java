package io.synod.typed;

import io.synod.api.replication.ReadOutcome;
import io.synod.typed.codec.Announcement;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Carries a query that is an {@link Extension}. A replica that does not know it would log it as a
 * fault of the application. So it travels behind an {@link Announcement}, which every release with
 * transactions answers without reading on.
 */
final class ExtensionQuery {
  /** No node has that name. */
  private static final Announcement COVER = new Announcement("?", 1, List.of());
  /** Precedes the answer. {@link Partner#describe} begins with a version, which is never 0. */
  private static final byte[] ANSWERED = {0, 0};

  private ExtensionQuery() {}

  /** Sends the encoded query through {@code read}, and gives the outcome of the query itself. */
  static CompletionStage<ReadOutcome> ask(
      Types<?> types, byte[] query, Function<byte[], CompletionStage<ReadOutcome>> read) {
    return read.apply(joined(types.encode(COVER), query)).thenCompose(outcome -> {
      if (!(outcome instanceof ReadOutcome.Answer answer)) {
        return CompletableFuture.completedFuture(outcome);
      } else if (answer.result().length == 0) {
        return CompletableFuture.completedFuture(new ReadOutcome.Failed(
            "the replica has no Transactions, or runs an earlier release of Synod"));
      }
      // A release that describes itself instead knows the query, but only without the cover.
      return after(ANSWERED, answer.result()).map(result -> CompletableFuture
              .<ReadOutcome>completedStage(new ReadOutcome.Answer(answer.index(), result)))
          .orElseGet(() -> read.apply(query));
    });
  }

  /** The answer to the query behind that announcement; empty if it carries none. */
  static Optional<byte[]> answer(
      Types<?> types, byte[] announcement, UnaryOperator<byte[]> machine) {
    return after(types.encode(COVER), announcement).map(query -> types.typeOf(query) == null
        ? new byte[0] : joined(ANSWERED, machine.apply(query)));
  }

  private static byte[] joined(byte[] head, byte[] rest) {
    return ByteBuffer.allocate(head.length + rest.length).put(head).put(rest).array();
  }

  private static Optional<byte[]> after(byte[] head, byte[] all) {
    return Arrays.mismatch(head, all) == head.length
        ? Optional.of(Arrays.copyOfRange(all, head.length, all.length)) : Optional.empty();
  }
}
