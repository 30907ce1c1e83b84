package io.synod.typed.commit;

import io.synod.api.format.Feature;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Context;
import io.synod.typed.Extension;
import io.synod.typed.Keys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The votes and locks of one group.
 *
 * @param entries by {@link TransactionId#key}
 * @param held for the entries that are prepared, by the same key
 * @param locks for each locked key, its transaction
 * @param freeBytes one number, or none if the group has {@linkplain Retire retired}
 * @param heldKeys for a transaction in {@code locks}, its key in {@code held}
 * @param queue by {@link Waiter#name}, in the order of arrival
 * @param holds by the numbers of their backups
 */
record Ledger(SortedMap<String, Entry> entries, SortedMap<String, Held> held,
    SortedMap<String, UUID> locks, List<Long> freeBytes,
    @Extension SortedMap<UUID, String> heldKeys, @Extension Map<String, Waiter> queue,
    @Extension SortedMap<Long, HoldTerm> holds) implements Transactions.Content {
  private static final int ENTRY_BYTES = 256;
  private static final int GROUP_BYTES = 48;
  /** A rejection keeps 1,000 characters, and clients need its end. */
  private static final int MAX_NAMED_KEY = 800;
  private static final long MAX_AHEAD_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * The vote of this group, or the outcome.
   *
   * @param group the index of the name under which this group has voted
   * @param local whether all names are known to mean the groups of these hosts. That
   *     stays true if they are restored together
   */
  record Entry(TransactionId id, int group, Phase phase, @Extension boolean local) {}

  /**
   * Has the keys, because a later release of the part may name others.
   *
   * @param version that of the application when the parts were prepared; 0 if it is not known
   * @param more the parts after the first one
   */
  record Held(Part<?, ?> part, List<String> keys, long sinceMillis, @Extension int version,
      @Extension List<Part<?, ?>> more) {}

  static Ledger empty(long maxBytes) {
    if (maxBytes <= 0) {
      throw new IllegalArgumentException("the limit must be positive, not " + maxBytes + " bytes");
    }
    return new Ledger(
        new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(List.of(maxBytes)),
        new TreeMap<>(), new LinkedHashMap<>(), new TreeMap<>());
  }

  static Ledger of(Transactions.In state) {
    return (Ledger) state.transactions().content();
  }

  static long bytes(TransactionId id) {
    return ENTRY_BYTES + (long) GROUP_BYTES * id.groups().size() + TransactionId.bytes(id.groups());
  }

  boolean isRetired() {
    return freeBytes.isEmpty();
  }

  void retire() {
    if (!entries.isEmpty()) {
      throw new CommandRejectedException("other groups may need its records of " + entries.size()
          + " transactions. Begin no more with it, and wait until its Finisher has deleted them"
          + " after their lifetime");
    }
    freeBytes.clear();
  }

  void requireUnlocked(Object request) {
    if (!locks.isEmpty()) {
      requireUnlocked(Keys.of(request), MAX_NAMED_KEY);
    }
  }

  /** The same for a command, by the rules that all replicas had at that point of the log. */
  void requireUnlocked(Object command, StateMachine.Context log) {
    if (!locks.isEmpty()) {
      requireUnlocked(Keys.of(command, log), isExtended(log) ? MAX_NAMED_KEY : Integer.MAX_VALUE);
    }
  }

  private void requireUnlocked(List<String> keys, int maxNamed) {
    for (String key : keys) {
      Keys.firstOverlapping(locks, key).ifPresent(owner -> {
        throw new CommandRejectedException(
            (key.isEmpty() || key.length() > maxNamed ? "a part of the state" : "'" + key + "'")
                + " is locked by the transaction " + owner + Reasons.LOCKED);
      });
    }
  }

  static boolean isExtended(StateMachine.Context log) {
    return Feature.TRANSACTION_EXTENSIONS.isIn(log.logFormat());
  }

  /** Empty if the group can still vote. Its first vote is final. */
  Optional<Phase> phase(TransactionId id, String group, Context context) {
    Entry entry = entries.get(id.key());
    if (entry == null) {
      return isRetired() || id.isExpired(context) ? Optional.of(Phase.EXPIRED) : Optional.empty();
    }
    // If two names lead to this group, its yes for one part must not count for the other.
    return recorded(id, group).or(() -> Optional.of(Phase.ABORTED));
  }

  /** Empty unless this group has a record of its vote under that name. */
  Optional<Phase> recorded(TransactionId id, String group) {
    return Optional.ofNullable(entries.get(id.key()))
        .filter(entry -> entry.id.equals(id) && entry.group == id.groups().indexOf(group))
        .map(Entry::phase);
  }

  /** Why no vote can be stored now; empty if it can. */
  Optional<String> obstacle(TransactionId id, Context context) {
    if (id.expiryMillis() - MAX_AHEAD_MILLIS > context.timeMillis()) {
      return Optional.of("the expiry " + id.expiryMillis() + " is more than a day after the log"
          + " time " + context.timeMillis() + Reasons.CLOCKS);
    }
    return bytes(id) <= freeBytes.get(0) ? Optional.empty() : Optional.of("the records of "
        + entries.size() + Reasons.FULL);
  }

  void vote(TransactionId id, String group, Phase phase, boolean local) {
    String key = id.key();
    entries.put(key, new Entry(id, id.groups().indexOf(group), phase, local));
    freeBytes.set(0, freeBytes.get(0) - bytes(id));
    queue.remove(key);
  }

  void markLocal(String key) {
    entries.computeIfPresent(key, (same, old) -> new Entry(old.id, old.group, old.phase, true));
  }

  void lock(TransactionId id, Held part, StateMachine.Context log) {
    String holder = id.key();
    if (isExtended(log)) {
      heldKeys.put(id.unique(), holder);
    }
    held.put(holder, part);
    part.keys.forEach(key -> locks.put(key, id.unique()));
  }

  /** Unlocks and returns the part; changes nothing unless it is prepared. */
  Optional<Held> finish(TransactionId id, Phase outcome) {
    String key = id.key();
    Entry entry = entries.get(key);
    if (entry == null || entry.phase != Phase.PREPARED || !entry.id.equals(id)) {
      return Optional.empty();
    }
    entries.put(key, new Entry(entry.id, entry.group, outcome, entry.local));
    Held part = held.remove(key);
    part.keys.forEach(locks::remove);
    heldKeys.remove(id.unique());
    return Optional.of(part);
  }

  /** Only after the expiry: before it, a late request would get a second vote. */
  void forget(String key, Context context) {
    Entry entry = entries.get(key);
    if (entry != null && entry.phase != Phase.PREPARED && entry.id.isExpired(context)) {
      entries.remove(key);
      freeBytes.set(0, freeBytes.get(0) + bytes(entry.id));
    }
  }
}
