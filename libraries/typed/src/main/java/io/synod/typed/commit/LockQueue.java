package io.synod.typed.commit;

import io.synod.typed.Keys;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules of the queue for locks, at one log time. No transaction locks what an earlier request
 * waits for, so that request finds its keys free when the present locks have ended. The queue only
 * delays votes; atomicity does not depend on it. All replicas must have the same rules.
 */
record LockQueue(Ledger ledger, long timeMillis) {
  /** Bounds the state. Further requests still repeat, but transactions may overtake them. */
  static final int MAX_PLACES = 1_024;
  /** The lock of a dead client or an unavailable partner must not stop those on other keys. */
  private static final long STUCK_MILLIS = 1_000;
  /** Keys nearer to the root are wider, and so are more keys. */
  private static final Comparator<List<String>> WIDTH = Comparator
      .<List<String>>comparingLong(keys -> -leastDepth(keys)).thenComparingInt(List::size);

  private static long leastDepth(List<String> keys) {
    return keys.stream().mapToLong(Keys::depth).min().orElse(0);
  }

  Stream<Waiter> waiters() {
    return ledger.queue().values().stream().filter(waiter -> waiter.untilMillis() > timeMillis);
  }

  void dropExpired() {
    ledger.queue().values().removeIf(waiter -> waiter.untilMillis() <= timeMillis);
  }

  /** A waiter that has a place keeps it. */
  void put(Waiter waiter) {
    if (!ledger.entries().containsKey(waiter.transaction())
        && (ledger.queue().size() < MAX_PLACES || ledger.queue().containsKey(waiter.name()))) {
      ledger.queue().put(waiter.name(), waiter);
    }
  }

  /** The keys in {@link Ledger#held} of those that lock these keys; empty ones if not known. */
  private Stream<String> holders(List<String> keys) {
    return keys.stream().flatMap(key -> Keys.overlapping(ledger.locks(), key)).distinct()
        .map(owner -> ledger.heldKeys().getOrDefault(owner, ""));
  }

  private boolean endsSoon(String holder) {
    Ledger.Held held = ledger.held().get(holder);
    return held != null && timeMillis - held.sinceMillis() < STUCK_MILLIS;
  }

  boolean isLocked(List<String> keys) {
    for (String key : keys) {
      if (Keys.firstOverlapping(ledger.locks(), key).isPresent()) {
        return true;
      }
    }
    return false;
  }

  boolean isWorthWaiting(List<String> keys) {
    return isLocked(keys) && holders(keys).allMatch(this::endsSoon);
  }

  /**
   * Whether a transaction waits for the locks on these keys, and does not vote no. Only the wider
   * one waits, so of two that meet in several groups, the other one gives way.
   */
  boolean outwaitsHolders(List<String> keys) {
    return holders(keys).allMatch(
        holder -> endsSoon(holder) && WIDTH.compare(keys, ledger.held().get(holder).keys()) > 0);
  }

  /**
   * Whether a transaction must leave these keys to an earlier waiter. It then waits for the holders
   * in that one's way, while it may have locks elsewhere. So it does this only if their ids are all
   * lower: that order is the same in all groups, and has no cycle.
   */
  boolean isBehindWaiter(String transaction, List<String> keys) {
    return !ledger.queue().isEmpty() && waiters()
        .takeWhile(waiter -> !waiter.transaction().equals(transaction))
        .anyMatch(waiter -> waiter.wantsAny(keys) && holders(waiter.keys())
            .allMatch(holder -> endsSoon(holder) && holder.compareTo(transaction) < 0));
  }
}
