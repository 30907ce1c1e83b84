package io.synod.server.kv;

import io.synod.api.lease.LeaseTable;
import io.synod.api.lease.LeaseTable.Grant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Keys, values, times to live and named leases. After its deadline a key is invisible at once, and
 * a later command removes it. Both depend on the log's time only, so replicas agree. Only the
 * remaining time in replies is an estimate, which may differ between replicas. Changes after
 * {@link #begin} can be undone. For one thread.
 */
final class KeyValueStore {
  /** No time to live. */
  static final long NEVER = Long.MAX_VALUE;

  private static final int SHARD_BITS = 12;
  /**
   * Memory of an entry on a 64-bit JVM besides its key and value. The same number everywhere, also
   * without a deadline, so that EXPIRE needs no space.
   */
  private static final int ENTRY_BYTES = 160;
  private static final int KEPT_CAPACITY = 1024;
  private static final ByteArrayKey FIRST_KEY = new ByteArrayKey(new byte[0]);

  /** A value, and the log time at which it ends. */
  record Entry(byte[] value, long deadline) {}

  private record Deadline(long at, ByteArrayKey key) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  /** The content before it was cleared. */
  private record Cleared(
      ShardedMap.View<Entry> entries, TreeSet<Deadline> deadlines, long bytes) {}

  private final ShardedMap<Entry> entries = new ShardedMap<>(SHARD_BITS);
  private TreeSet<Deadline> deadlines = new TreeSet<>();
  private LeaseTable leases = new LeaseTable();
  private long now;
  private long estimate;
  private long entryBytes;
  private long maxValue = Integer.MAX_VALUE;
  private long work;
  /** Null until the log format has WATCH. */
  private ChangeCounts changes;

  /** The entries before the changes since {@link #begin}; null for new keys. */
  private Map<ByteArrayKey, Entry> before = new LinkedHashMap<>();
  private Map<String, Optional<Grant>> leasesBefore = new LinkedHashMap<>();
  private Cleared cleared;

  /** The log's time at the last applied command. */
  long now() {
    return now;
  }

  /** Called before a query: sets the log's time, which has advanced without a command. */
  void reach(long applied, long estimated) {
    now = Math.max(now, applied);
    estimate = estimated;
  }

  /** The current log time: estimated for a query. */
  long present() {
    return Math.max(now, estimate);
  }

  /** The milliseconds until a deadline in the future. */
  long left(long deadline) {
    return Math.max(0, deadline - present());
  }

  /** The next time after {@code time} at which a key or a lease ends. */
  OptionalLong nextDeadline(long time) {
    Deadline key = deadlines.ceiling(new Deadline(time + 1, FIRST_KEY));
    long lease = leases.nextDeadlineMillis(time).orElse(NEVER);
    long next = key == null ? lease : Math.min(key.at, lease);
    return next == NEVER ? OptionalLong.empty() : OptionalLong.of(next);
  }

  /** Sets the time and removes at most {@code max} expired keys. Time never goes back. */
  void advance(long time, int max) {
    now = Math.max(now, time);
    estimate = now;
    leases.forgetEnded(now, max);
    for (int i = 0; i < max && !deadlines.isEmpty(); i++) {
      Deadline first = deadlines.first();
      if (first.at > now) {
        return;
      }
      deadlines.pollFirst();
      entryBytes -= bytes(first.key, entries.remove(first.key));
    }
  }

  /** The memory of all data, computed in the same way at every replica. */
  long bytes() {
    return entryBytes + leases.bytes();
  }

  private static long bytes(ByteArrayKey key, Entry entry) {
    return ENTRY_BYTES + (long) key.content().length + entry.value.length;
  }

  /** From now on, longer values are rejected. */
  void limitValues(long max) {
    maxValue = max;
  }

  /** Rejects a value of this length if it is above the limit. */
  void requireLength(long length) throws KvError {
    if (length > maxValue) {
      throw new KvError("ERR a value of " + length + " bytes is too large: the limit is "
          + maxValue + " bytes, so that a reply can hold it; nothing was done");
    }
  }

  /** Counts bytes that were copied or checked since {@link #begin}. */
  void work(long more) {
    work += more;
  }

  long work() {
    return work;
  }

  /** From now on, counts changes; has no effect if it does already. */
  void countChanges() {
    if (changes == null) {
      changes = new ChangeCounts();
    }
  }

  /** The counts of changes, or null if none are counted. */
  ChangeCounts changes() {
    return changes;
  }

  void restoreChanges(ChangeCounts restored) {
    changes = restored;
  }

  /** A number that differs after the key has changed or expired. */
  long version(ByteArrayKey key) {
    long count = changes == null ? 0 : changes.of(key);
    return 2 * count + (get(key) == null ? 0 : 1);
  }

  /** From now on, {@link #rollBack} undoes changes and {@link #commit} keeps them. */
  void begin() {
    work = 0;
  }

  void commit() {
    forgetBefore();
  }

  void rollBack() {
    if (cleared != null) {
      entries.reset(cleared.entries);
      deadlines = cleared.deadlines;
      entryBytes = cleared.bytes;
    }
    before.forEach(this::change);
    leasesBefore.forEach(leases::restore);
    forgetBefore();
  }

  private void forgetBefore() {
    if (cleared != null) {
      entries.release(cleared.entries);
      cleared = null;
    }
    if (before.size() > KEPT_CAPACITY) { // clearing a map takes time for its largest size so far
      before = new LinkedHashMap<>();
    } else {
      before.clear();
    }
    leasesBefore.clear();
  }

  /** The named leases; FLUSHALL does not delete them. */
  LeaseTable leases() {
    return leases;
  }

  /** The named leases, if the lease of this resource may be changed. */
  LeaseTable leasesToChange(String resource) {
    leasesBefore.putIfAbsent(resource, leases.held(resource, Long.MIN_VALUE));
    return leases;
  }

  /** Restores an entry from a snapshot. */
  void restoreEntry(ByteArrayKey key, Entry entry) {
    change(key, entry);
  }

  /** Restores the leases from a snapshot. */
  void restoreLeases(LeaseTable restored) {
    leases = restored;
  }

  /** Sets the time after a restore, and removes nothing. */
  void restoreTime(long time) {
    now = time;
  }

  /** The entry of a key that has not expired, or null. */
  Entry get(ByteArrayKey key) {
    Entry entry = entries.get(key);
    return entry == null || entry.deadline <= now ? null : entry;
  }

  /** The value of a key that has not expired, or null. */
  byte[] value(ByteArrayKey key) {
    Entry entry = get(key);
    return entry == null ? null : entry.value;
  }

  /** Sets a new value and its deadline. */
  void set(ByteArrayKey key, byte[] value, long deadline) throws KvError {
    requireLength(value.length);
    work += value.length;
    put(key, value, deadline);
  }

  /** Sets value and deadline. A deadline in the past removes the key. */
  void put(ByteArrayKey key, byte[] value, long deadline) {
    if (deadline <= now) {
      remove(key);
    } else {
      remember(key, change(key, new Entry(value, deadline)));
      count(key);
    }
  }

  /** Removes a key; returns whether it existed. */
  boolean remove(ByteArrayKey key) {
    Entry old = change(key, null);
    remember(key, old);
    boolean existed = old != null && old.deadline > now;
    if (existed) {
      count(key);
    }
    return existed;
  }

  private void count(ByteArrayKey key) {
    if (changes != null) {
      changes.add(key);
    }
  }

  private void remember(ByteArrayKey key, Entry old) {
    if (cleared == null && !before.containsKey(key)) {
      before.put(key, old);
    }
  }

  /** Sets an entry and returns the one before; null removes the entry. */
  private Entry change(ByteArrayKey key, Entry after) {
    Entry old = after == null ? entries.remove(key) : entries.put(key, after);
    if (old != null) {
      entryBytes -= bytes(key, old);
      if (old.deadline != NEVER) {
        deadlines.remove(new Deadline(old.deadline, key));
      }
    }
    if (after != null) {
      entryBytes += bytes(key, after);
      if (after.deadline != NEVER) {
        deadlines.add(new Deadline(after.deadline, key));
      }
    }
    return old;
  }

  void clear() {
    if (cleared == null) {
      cleared = new Cleared(entries.freeze(), deadlines, entryBytes);
    }
    if (changes != null) {
      changes.addAll();
    }
    entries.clear();
    deadlines = new TreeSet<>();
    entryBytes = 0;
  }

  /** The number of keys that have not expired. */
  int size() {
    return entries.size() - (deadlines.isEmpty() ? 0 : expired());
  }

  private int expired() {
    int expired = 0;
    for (Deadline deadline : deadlines) {
      if (deadline.at > now) {
        break;
      }
      expired++;
    }
    work += (long) expired * Long.BYTES;
    return expired;
  }

  ShardedMap<Entry> entries() {
    return entries;
  }
}
