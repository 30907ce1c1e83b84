package io.synod.server.kv;

import io.synod.typed.bytes.SortedBytes;
import io.synod.typed.rocksdb.RocksStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The keys in RocksDB. A stored key begins with a generation and a section; docs/formats.md has
 * the layout. Clearing only begins a new generation. Long values lie apart from their keys, so a
 * command on many keys needs neither the time nor the heap for their values.
 */
final class DiskEntries implements Entries {
  /** What {@link #writeTo} writes. */
  static final int BYTES = 2 * Long.BYTES + SHARDS * Integer.BYTES;

  /** Comes first, so that new values lie next to the keys, and compactions pass over old ones. */
  private static final int VALUES = 0;
  private static final int FIRST_SHARD = 1;
  private static final int DEADLINES = FIRST_SHARD + SHARDS;
  private static final int LONGEST_BESIDE_KEY = 256;
  private static final int HEAD = Long.BYTES + Integer.BYTES;
  private static final int PREFIX = Long.BYTES + Short.BYTES;
  private static final byte[] NOTHING = {};

  private final RocksStore store;
  private final Values values;
  private long generation;
  /** One that was given up is never used again, because its deletion may still be due. */
  private long lastGeneration;
  private long size;
  /** The number of keys in each shard. Even a search that finds nothing takes time. */
  private int[] shardSizes = new int[SHARDS];
  private long lastValue;
  /** Between commands each long value has one key. This is the difference to that. */
  private Map<Place, Integer> moreKeys = new HashMap<>();
  /**
   * No stored deadline sorts before this one. It saves a search for each command, and over deleted
   * keys, of which millions may have had the same deadline.
   */
  private byte[] earliest = deadline(0, NOTHING);
  /** So many keys have a deadline before that time. Each is counted only once. */
  private long counted;
  private long countedBefore;
  private Optional<Next> next = Optional.empty();

  /** No deadline lies between the two times. The second one is a deadline, unless in doubt. */
  private record Next(long after, long at, boolean inDoubt) {}

  /** Where a long value is. */
  private record Place(long generation, long number) {
    byte[] name() {
      return withNumber(number, NOTHING);
    }

    byte[] key() {
      return stored(generation, VALUES, name());
    }
  }

  /** Reads long values, and keeps the last one: a transaction may use it thousands of times. */
  private static final class Values {
    private final SortedBytes content;
    private Optional<Map.Entry<Place, byte[]>> last = Optional.empty();

    Values(SortedBytes content) {
      this.content = content;
    }

    byte[] at(Place place) {
      if (last.filter(known -> known.getKey().equals(place)).isEmpty()) {
        last = Optional.of(Map.entry(
            place, Objects.requireNonNull(content.get(place.key()), "a key has lost its value")));
      }
      return last.orElseThrow().getValue();
    }
  }

  private record Apart(Values values, Place place, int length, long deadline)
      implements Entry {
    @Override
    public byte[] value() {
      return values.at(place);
    }

    @Override
    public Entry until(long other) {
      return new Apart(values, place, length, other);
    }
  }

  DiskEntries(RocksStore store) {
    this.store = store;
    this.values = new Values(store);
  }

  void writeTo(ByteBuffer out) {
    out.putLong(generation).putLong(lastValue);
    Arrays.stream(shardSizes).forEach(out::putInt);
  }

  void readFrom(ByteBuffer in) {
    lastGeneration = in.getLong();
    lastValue = in.getLong();
    use(lastGeneration, IntStream.generate(in::getInt).limit(SHARDS).toArray());
  }

  private void use(long newGeneration, int[] newSizes) {
    generation = newGeneration;
    shardSizes = newSizes;
    size = Arrays.stream(newSizes).asLongStream().sum();
    earliest = deadline(0, NOTHING);
    counted = 0;
    countedBefore = 0;
    next = Optional.empty();
  }

  private static byte[] stored(long generation, int section, byte[] rest) {
    return ByteBuffer.allocate(PREFIX + rest.length)
        .putLong(generation).putShort((short) section).put(rest).array();
  }

  private static byte[] withNumber(long number, byte[] rest) {
    return ByteBuffer.allocate(Long.BYTES + rest.length).putLong(number).put(rest).array();
  }

  private static byte[] from(int index, byte[] bytes) {
    return Arrays.copyOfRange(bytes, index, bytes.length);
  }

  private static Entry entry(Values values, long generation, byte[] stored) {
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long deadline = in.getLong();
    int length = in.getInt();
    return length <= LONGEST_BESIDE_KEY ? Entry.of(from(HEAD, stored), deadline)
        : new Apart(values, new Place(generation, in.getLong()), length, deadline);
  }

  /** Stores a long value, unless it is stored already. */
  private byte[] encode(Entry entry) {
    byte[] rest;
    if (entry instanceof Apart known) {
      count(known.place, 1);
      rest = known.place.name();
    } else if (entry.length() > LONGEST_BESIDE_KEY) {
      Place place = new Place(generation, ++lastValue);
      store.put(place.key(), entry.value());
      rest = place.name();
    } else {
      rest = entry.value();
    }
    return ByteBuffer.allocate(HEAD + rest.length)
        .putLong(entry.deadline()).putInt(entry.length()).put(rest).array();
  }

  private void count(Place place, int keys) {
    moreKeys.merge(place, keys, Integer::sum);
  }

  @Override
  public void settle() {
    if (!moreKeys.isEmpty()) {
      moreKeys.forEach((place, keys) -> {
        if (keys < 0 && place.generation == generation) {
          store.put(place.key(), null);
        }
      });
      moreKeys = new HashMap<>();
    }
  }

  private byte[] inShard(ByteArrayKey key) {
    return stored(generation, FIRST_SHARD + Entries.shard(key), key.content());
  }

  private byte[] deadline(long at, byte[] key) {
    return stored(generation, DEADLINES, withNumber(at, key));
  }

  @Override
  public Entry get(ByteArrayKey key) {
    return entry(values, generation, store.get(inShard(key)));
  }

  @Override
  public Entry put(ByteArrayKey key, Entry entry) {
    byte[] stored = inShard(key);
    Entry old = entry(values, generation, store.get(stored));
    if (old instanceof Apart replaced) {
      count(replaced.place, -1);
    }
    if (old != null || entry != null) {
      store.put(stored, entry == null ? null : encode(entry));
      int more = (entry == null ? 0 : 1) - (old == null ? 0 : 1);
      size += more;
      shardSizes[Entries.shard(key)] += more;
    }
    if (Entry.ends(old)) {
      setDeadline(old.deadline(), key, null);
    }
    if (Entry.ends(entry)) {
      setDeadline(entry.deadline(), key, NOTHING);
    }
    return old;
  }

  private void setDeadline(long at, ByteArrayKey key, byte[] present) {
    byte[] stored = deadline(at, key.content());
    store.put(stored, present);
    earliest = Arrays.compareUnsigned(stored, earliest) < 0 ? stored : earliest;
    if (at < countedBefore) {
      counted += present == null ? -1 : 1;
    }
    next = next.map(known ->
        at <= known.after || at > known.at ? known : new Next(known.after, at, present == null));
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public Scans scansOfQueries() {
    return Scans.LIMITED;
  }

  @Override
  public List<ByteArrayKey> expired(long now, int max) {
    if (timeOf(earliest) > now) {
      return List.of();
    }
    List<ByteArrayKey> keys = new ArrayList<>();
    earliest = deadlineFrom(earliest);
    forEachReached(earliest, now, stored ->
        keys.add(new ByteArrayKey(from(PREFIX + Long.BYTES, stored))) && keys.size() < max);
    return keys;
  }

  @Override
  public long countExpired(long now) {
    forEachReached(timeOf(earliest) < countedBefore ? deadline(countedBefore, NOTHING) : earliest,
        now, stored -> ++counted > 0);
    countedBefore = now + 1;
    return counted;
  }

  private void forEachReached(byte[] from, long now, Predicate<byte[]> more) {
    store.scan(from, deadline(now + 1, NOTHING), (stored, empty) -> more.test(stored));
  }

  @Override
  public long deadlineAfter(long time) {
    Optional<Next> bound = next.filter(known -> known.after <= time && time < known.at);
    if (bound.map(Next::inDoubt).orElse(true)) {
      byte[] found = deadlineFrom(deadline(bound.map(Next::at).orElse(time + 1), NOTHING));
      next = Optional.of(new Next(time, timeOf(found), false));
    }
    return next.orElseThrow().at;
  }

  private static long timeOf(byte[] storedDeadline) {
    return ByteBuffer.wrap(storedDeadline).getLong(PREFIX);
  }

  private byte[] deadlineFrom(byte[] from) {
    byte[][] found = {deadline(KeyValueStore.NEVER, NOTHING)};
    store.scan(from, found[0], (stored, empty) -> {
      found[0] = stored;
      return false;
    });
    return found[0];
  }

  @Override
  public void forEach(BiConsumer<ByteArrayKey, Entry> then) {
    scan(values, generation, 0, SHARDS, then);
  }

  @Override
  public void forEachIn(int shard, BiConsumer<ByteArrayKey, Entry> then) {
    forEachSortedIn(shard, then);
  }

  @Override
  public void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> then) {
    if (shardSizes[shard] > 0) {
      scan(values, generation, shard, 1, then);
    }
  }

  private static void scan(Values values, long generation, int shard, int count,
      BiConsumer<ByteArrayKey, Entry> then) {
    int section = FIRST_SHARD + shard;
    values.content.scan(
        stored(generation, section, NOTHING), stored(generation, section + count, NOTHING),
        (stored, value) -> {
          then.accept(new ByteArrayKey(from(PREFIX, stored)), entry(values, generation, value));
          return true;
        });
  }

  @Override
  public Cleared clear() {
    long before = generation;
    int[] sizesBefore = shardSizes;
    boolean hasData = size > 0 || !moreKeys.isEmpty();
    use(++lastGeneration, new int[SHARDS]);
    return new Cleared() {
      @Override
      public void undo() {
        abandon(generation);
        use(before, sizesBefore);
      }

      @Override
      public void confirm() {
        if (hasData) {
          abandon(before);
        }
      }
    };
  }

  private void abandon(long old) {
    store.abandon(stored(old, 0, NOTHING), stored(old + 1, 0, NOTHING));
  }

  @Override
  public View view() {
    RocksStore.View frozen = store.view();
    long then = generation;
    return new View() {
      @Override
      public void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> each) {
        scan(new Values(frozen.content()), then, shard, 1, each);
      }

      @Override
      public void release() {
        frozen.release().run();
      }
    };
  }

  @Override
  public ShardedMap<Entry> inHeap() {
    return new ShardedMap<>(1);
  }
}
