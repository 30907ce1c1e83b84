package io.synod.server.kv;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The keys in the heap. */
final class HeapEntries implements Entries {
  private static final ByteArrayKey FIRST_KEY = new ByteArrayKey(new byte[0]);

  private record Deadline(long at, ByteArrayKey key) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  private final ShardedMap<Entry> entries = new ShardedMap<>(SHARD_BITS);
  private TreeSet<Deadline> deadlines = new TreeSet<>();

  @Override
  public Entry get(ByteArrayKey key) {
    return entries.get(key);
  }

  @Override
  public Entry put(ByteArrayKey key, Entry entry) {
    Entry old = entry == null ? entries.remove(key) : entries.put(key, entry);
    if (Entry.ends(old)) {
      deadlines.remove(new Deadline(old.deadline(), key));
    }
    if (Entry.ends(entry)) {
      deadlines.add(new Deadline(entry.deadline(), key));
    }
    return old;
  }

  @Override
  public long size() {
    return entries.size();
  }

  @Override
  public Scans scansOfQueries() {
    return Scans.FREE;
  }

  @Override
  public List<ByteArrayKey> expired(long now, int max) {
    return deadlines.isEmpty() || deadlines.first().at > now ? List.of()
        : reached(now).limit(max).map(Deadline::key).toList();
  }

  @Override
  public long countExpired(long now) {
    return reached(now).count();
  }

  private Stream<Deadline> reached(long now) {
    return deadlines.stream().takeWhile(deadline -> deadline.at <= now);
  }

  @Override
  public long deadlineAfter(long time) {
    Deadline next = deadlines.ceiling(new Deadline(time + 1, FIRST_KEY));
    return next == null ? KeyValueStore.NEVER : next.at;
  }

  @Override
  public void forEach(BiConsumer<ByteArrayKey, Entry> then) {
    entries.forEach(then);
  }

  @Override
  public void forEachIn(int shard, BiConsumer<ByteArrayKey, Entry> then) {
    entries.forEachIn(shard, then);
  }

  @Override
  public void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> then) {
    TreeMap<ByteArrayKey, Entry> sorted = new TreeMap<>();
    entries.forEachIn(shard, sorted::put);
    sorted.forEach(then);
  }

  @Override
  public Cleared clear() {
    ShardedMap.View<Entry> before = entries.freeze();
    TreeSet<Deadline> deadlinesBefore = deadlines;
    entries.clear();
    deadlines = new TreeSet<>();
    return new Cleared() {
      @Override
      public void undo() {
        entries.reset(before);
        deadlines = deadlinesBefore;
        entries.release(before);
      }

      @Override
      public void confirm() {
        entries.release(before);
      }
    };
  }

  @Override
  public View view() {
    ShardedMap.View<Entry> frozen = entries.freeze();
    return new View() {
      @Override
      public void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> then) {
        frozen.forEachSortedIn(shard, then);
      }

      @Override
      public void release() {
        entries.release(frozen);
      }
    };
  }

  @Override
  public ShardedMap<Entry> inHeap() {
    return entries;
  }
}
