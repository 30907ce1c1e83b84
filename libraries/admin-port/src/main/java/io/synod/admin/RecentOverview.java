package io.synod.admin;

import io.synod.api.host.Overview;
import java.util.Optional;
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
  private static final long SHOWN_NANOS = 3 * KEPT_NANOS;
  private static final long FOLLOW_NANOS = 10 * KEPT_NANOS;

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

  /** The last view, without asking; empty if nobody has asked lately. */
  synchronized Optional<HostView> ifRecent() {
    return lastView().filter(view -> clock.getAsLong() - answeredAt < SHOWN_NANOS);
  }

  /** Asks now and then while something is wrong, so that the end of that gets known. */
  synchronized void followTrouble(boolean hostIsDown) {
    boolean due = last == null || clock.getAsLong() - answeredAt >= FOLLOW_NANOS;
    if (due && (hostIsDown || lastView().filter(view -> !view.isWell()).isPresent())) {
      get();
    }
  }

  private Optional<HostView> lastView() {
    return Optional.ofNullable(last).map(view -> view.exceptionally(failure -> null).getNow(null));
  }

  /** After a change, which the next answer must show. */
  synchronized void forget() {
    last = null;
  }

  private synchronized void answered() {
    answeredAt = clock.getAsLong();
  }
}
