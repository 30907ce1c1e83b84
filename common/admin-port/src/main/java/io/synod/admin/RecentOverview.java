package io.synod.admin;

import io.synod.api.host.Overview;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets all requests share an overview, because each one costs every host time for every group.
 * Asks only on demand. Thread-safe.
 */
final class RecentOverview {
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Supplier<CompletionStage<Overview>> source;
  private final Executor port;
  private final LongSupplier clock;
  private final Function<Overview, HostView> views;
  /** Null if there is none. */
  private CompletableFuture<HostView> last;
  private long answeredAt;

  /** @param port makes the answers, which would otherwise delay the callbacks of the groups */
  RecentOverview(Supplier<CompletionStage<Overview>> source, Executor port, LongSupplier clock,
      Function<Overview, HostView> views) {
    this.source = source;
    this.port = port;
    this.clock = clock;
    this.views = views;
  }

  synchronized CompletionStage<HostView> get() {
    if (last == null || last.isDone() && clock.getAsLong() - answeredAt >= KEPT_NANOS) {
      last = Answers.within(Overview.ANSWER_SECONDS, "host", source.get())
          .whenCompleteAsync((overview, failure) -> answered(), port).thenApply(views)
          .toCompletableFuture();
    }
    return last;
  }

  /** After a change, which the next answer must show. */
  synchronized void forget() {
    last = null;
  }

  private synchronized void answered() {
    answeredAt = clock.getAsLong();
  }
}
