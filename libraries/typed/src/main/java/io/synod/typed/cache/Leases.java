package io.synod.typed.cache;

import io.synod.api.message.KnownError;
import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Guard;
import io.synod.typed.Keys;
import io.synod.typed.Types;
import java.time.Duration;
import java.util.List;

/**
 * The field of a state that lets clients cache it; see {@link LeaseClient}. It holds back each
 * command whose {@linkplain io.synod.typed.Keyed keys} somebody may have cached, until the client
 * of that command has revoked the leases.
 *
 * <p>The log time can jump, so no lease ends by it. The leader ends the leases of silent holders
 * when a whole duration has passed on its own monotonic clock.
 *
 * @param content only for Synod
 */
public record Leases(Terms terms, Content content) implements Guard {
  /** For {@link Types#addAll}. Keep 50 numbers free for them. */
  public static final List<Class<?>> TYPES = List.of(
      Leases.class, Terms.class, LeaseQueue.class, KeyIndex.class, Lease.class, Lease.Kind.class,
      LeaseCommands.Acquire.class, LeaseCommands.Grant.class, LeaseCommands.Renew.class,
      LeaseCommands.Release.class, LeaseCommands.Write.class, LeaseCommands.NewsFor.class,
      LeaseCommands.News.class, LeaseCommands.IsCached.class);

  /** Leases of 2 s, clocks that drift by 1 %, and at most 10,000 leases. */
  public Leases() {
    this(new Terms(Duration.ofSeconds(2), 1, 10_000));
  }

  /** Without leases. The terms are a part of the initial state, and so never change. */
  public Leases(Terms terms) {
    this(terms, new LeaseQueue());
  }

  /** A state that has leases, in a field of its own record. */
  public interface In {
    /** The leases. */
    Leases leases();
  }

  /** Who holds what. Applications do not implement it. */
  public interface Content {}

  /**
   * What holds for all leases.
   *
   * @param duration 10 ms to an hour. A write waits up to about so long for a silent holder
   * @param driftPercent 0 to 50: by so much the monotonic clock of a client or node may be slow or
   *     fast
   * @param maxLeases 1 to a million; beyond it, queries are not cached. Waiting commands have as
   *     many places again. The keys of a lease have at most 1,024 bytes
   */
  public record Terms(Duration duration, int driftPercent, int maxLeases) {
    /** Refuses other values with an {@link IllegalArgumentException}. */
    public Terms {
      if (duration.compareTo(Duration.ofMillis(10)) < 0
          || duration.compareTo(Duration.ofHours(1)) > 0
          || driftPercent < 0 || driftPercent > 50 || maxLeases < 1 || maxLeases > 1_000_000) {
        throw new IllegalArgumentException("expected leases of 10 ms to an hour, a drift of 0 to 50"
            + " %, and 1 to 1000000 leases, but got " + duration + ", " + driftPercent + " and "
            + maxLeases);
      }
    }

    /** How long the fastest clock runs while the slowest one measures a lease. */
    long longestNanos() {
      return duration.toNanos() * (100 + driftPercent) / (100 - driftPercent) + 1;
    }

    long renewalNanos() {
      return duration.toNanos() / 3;
    }
  }

  LeaseQueue queue() {
    return (LeaseQueue) content;
  }

  /** After a restore, clients may hold leases that the backup lacks, and answers that it lacks. */
  @Override
  public void check(Command<?, ?> command, long restoredAt) {
    check(command, Keys.of(command), restoredAt);
  }

  void check(Command<?, ?> command, List<String> keys, long restoredAt) {
    if (command instanceof LeaseCommands.Renew renew
        && renew.orders().values().stream().anyMatch(order -> order <= restoredAt)) {
      throw new CommandRejectedException("these leases are from before a restore");
    } else if (holdsBack(command, keys, queue().endedUpTo() < restoredAt)) {
      throw new CommandRejectedException(KnownError.LEASED.words());
    }
  }

  private boolean holdsBack(Command<?, ?> command, List<String> keys, boolean hasUnknownHolders) {
    if (command instanceof LeaseCommands.Acquire request) {
      return hasUnknownHolders && request.kind() != Lease.Kind.READ;
    }
    if (command instanceof LeaseCommands.Write write) {
      return hasUnknownHolders || queue().named(write.lease()).filter(Lease::allowsWrite).isEmpty()
          || queue().caches(keys).anyMatch(lease -> !lease.id().equals(write.lease()));
    }
    return !keys.isEmpty() && (hasUnknownHolders || queue().caches(keys).findAny().isPresent());
  }
}
