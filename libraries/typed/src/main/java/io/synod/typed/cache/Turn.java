package io.synod.typed.cache;

import java.util.function.Consumer;

/**
 * A writer waits for its turn. It tries again when it hears that its lease is granted, when it has
 * waited out the leases before it, and often enough to keep its place.
 */
final class Turn {
  private final Link<?> link;
  private final Holder holder;
  private final String lease;
  private final Consumer<Turn> attempt;
  private Stage stage = Stage.TRYING;
  private long attempts;

  private enum Stage { TRYING, WAITING, ENDED }

  /** Each {@code attempt} must lead to {@link #refused} or {@link #end}. */
  Turn(Link<?> link, Holder holder, String lease, Consumer<Turn> attempt) {
    this.link = link;
    this.holder = holder;
    this.lease = lease;
    this.attempt = attempt;
  }

  void begin() {
    stage = Stage.TRYING;
    attempts++;
    holder.endWait(lease);
    attempt.accept(this);
  }

  void refused(LeaseCommands.Grant grant) {
    stage = Stage.WAITING;
    long last = attempts;
    link.after(grant.terms().renewalNanos(), () -> {
      if (attempts == last) {
        tryAgain();
      }
    });
    link.after(grant.terms().longestNanos(), () -> {
      if (stage != Stage.ENDED) {
        // Not up to the own request, which would lose its place on a slow link.
        link.submit(new LeaseCommands.Expire(grant.number() - 1), (nothing, failure) -> tryAgain());
      }
    });
    if (!grant.granted()) {
      holder.awaitGrant(lease, this::tryAgain);
    }
  }

  private void tryAgain() {
    if (stage == Stage.WAITING) {
      begin();
    }
  }

  void end() {
    stage = Stage.ENDED;
  }
}
