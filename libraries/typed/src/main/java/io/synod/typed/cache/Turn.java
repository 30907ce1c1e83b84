package io.synod.typed.cache;

import io.synod.api.effect.Timers;
import java.time.Duration;
import java.util.Optional;

/**
 * A writer waits for its turn. It tries again when it hears that its lease is granted, and often
 * enough to keep its place.
 */
final class Turn {
  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

  private final Link link;
  private final Holder holder;
  private final String lease;
  private long attempts;

  Turn(Link link, Holder holder, String lease) {
    this.link = link;
    this.holder = holder;
    this.lease = lease;
  }

  /** Runs the next attempt once. {@code grant} is the answer to the last one, if it has any. */
  void await(Optional<LeaseCommands.Grant> grant, Runnable attempt) {
    if (grant.filter(LeaseCommands.Grant::waits).isEmpty()) {
      link.after(POLL_NANOS, attempt);
      return;
    }
    long last = attempts;
    Runnable once = () -> {
      if (attempts == last) {
        attempts++;
        holder.endWait(lease);
        attempt.run();
      }
    };
    Timers.Timer renewal = link.after(grant.get().terms().renewalNanos(), once);
    holder.awaitGrant(lease, () -> {
      renewal.cancel();
      once.run();
    });
  }
}
