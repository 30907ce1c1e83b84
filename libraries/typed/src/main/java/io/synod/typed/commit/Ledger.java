package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Context;
import io.synod.typed.Keys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
 */
record Ledger(SortedMap<String, Entry> entries, SortedMap<String, Held> held,
    SortedMap<String, UUID> locks, List<Long> freeBytes) implements Transactions.Content {
  private static final int ENTRY_BYTES = 256;
  private static final int GROUP_BYTES = 48;
  private static final long MAX_AHEAD_MILLIS = Duration.ofDays(1).toMillis();

  /** {@code group} is the index of the name under which this group has voted. */
  record Entry(TransactionId id, int group, Phase phase) {}

  /** Has the keys, because a later release of the part may name others. */
  record Held(Part<?, ?> part, List<String> keys, long sinceMillis) {}

  static Ledger empty(long maxBytes) {
    if (maxBytes <= 0) {
      throw new IllegalArgumentException("the limit must be positive, not " + maxBytes + " bytes");
    }
    return new Ledger(
        new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new ArrayList<>(List.of(maxBytes)));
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
    if (locks.isEmpty()) {
      return;
    }
    for (String key : Keys.of(request)) {
      Keys.overlapping(locks, key).findFirst().ifPresent(owner -> {
        throw new CommandRejectedException((key.isEmpty() ? "a part of the state" : "'" + key + "'")
            + " is locked by the transaction " + owner + LockWait.ADVICE);
      });
    }
  }

  /** Empty if the group can still vote. Its first vote is final. */
  Optional<Phase> phase(TransactionId id, String group, Context context) {
    Entry entry = entries.get(id.key());
    if (entry == null) {
      return isRetired() || id.isExpired(context) ? Optional.of(Phase.EXPIRED) : Optional.empty();
    }
    // If two names lead to this group, its yes for one part must not count for the other.
    boolean same = entry.id.equals(id) && entry.group == id.groups().indexOf(group);
    return Optional.of(same ? entry.phase : Phase.ABORTED);
  }

  /** Why no vote can be stored now; empty if it can. */
  Optional<String> obstacle(TransactionId id, Context context) {
    if (id.expiryMillis() - MAX_AHEAD_MILLIS > context.timeMillis()) {
      return Optional.of("the expiry " + id.expiryMillis() + " is more than a day after the log"
          + " time " + context.timeMillis() + ": check the clocks");
    }
    return bytes(id) <= freeBytes.get(0) ? Optional.empty() : Optional.of("the records of "
        + entries.size() + " transactions fill the limit: run a Finisher, or shorten the lifetime");
  }

  void vote(TransactionId id, String group, Phase phase) {
    entries.put(id.key(), new Entry(id, id.groups().indexOf(group), phase));
    freeBytes.set(0, freeBytes.get(0) - bytes(id));
  }

  void lock(TransactionId id, Held part) {
    held.put(id.key(), part);
    part.keys.forEach(key -> locks.put(key, id.unique()));
  }

  /** Unlocks and returns the part; changes nothing unless it is prepared. */
  Optional<Part<?, ?>> finish(TransactionId id, Phase outcome) {
    String key = id.key();
    Entry entry = entries.get(key);
    if (entry == null || entry.phase != Phase.PREPARED || !entry.id.equals(id)) {
      return Optional.empty();
    }
    entries.put(key, new Entry(entry.id, entry.group, outcome));
    Held part = held.remove(key);
    part.keys.forEach(locks::remove);
    return Optional.of(part.part);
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
