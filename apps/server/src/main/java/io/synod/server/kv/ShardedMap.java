package io.synod.server.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A map in shards, each in the order of insertion. A frozen view of it takes a few microseconds:
 * before the first write to a shard that a view may still use, the shard is copied. Keys and values
 * are immutable. One thread uses the map; another thread may read a view.
 */
final class ShardedMap<V> {
  private final int shift;
  private final List<View<V>> live = new ArrayList<>();
  private Map<ByteArrayKey, V>[] shards;
  /** For each shard, the number of views that existed when its current map was created. */
  private final long[] viewsAtCreation;
  private long views;
  private long newestLive;
  private int size;

  /** A map with 2^{@code bits} shards. */
  ShardedMap(int bits) {
    shift = Integer.SIZE - bits;
    shards = newShards(1 << bits);
    viewsAtCreation = new long[1 << bits];
  }

  @SuppressWarnings("unchecked") // the only way to create an array of a generic type
  private static <V> Map<ByteArrayKey, V>[] newShards(int count) {
    return (Map<ByteArrayKey, V>[]) new Map<?, ?>[count];
  }

  V get(ByteArrayKey key) {
    Map<ByteArrayKey, V> shard = shards[key.hashCode() >>> shift];
    return shard == null ? null : shard.get(key);
  }

  /** Sets a value and returns the one before, or null. */
  V put(ByteArrayKey key, V value) {
    V before = writable(key.hashCode() >>> shift).put(key, value);
    size += before == null ? 1 : 0;
    return before;
  }

  /** Removes a value and returns it, or null. */
  V remove(ByteArrayKey key) {
    int index = key.hashCode() >>> shift;
    if (shards[index] == null || !shards[index].containsKey(key)) {
      return null;
    }
    size--;
    return writable(index).remove(key);
  }

  void clear() {
    Arrays.fill(shards, null);
    size = 0;
  }

  /** Restores the content of a view that has not been released yet. */
  void reset(View<V> view) {
    shards = view.shards.clone();
    size = view.size;
    Arrays.fill(viewsAtCreation, 0); // older views may use any of them
  }

  int size() {
    return size;
  }

  /** Calls {@code then} for each entry of one shard, in the order of insertion. */
  void forEachIn(int shard, BiConsumer<ByteArrayKey, V> then) {
    if (shards[shard] != null) {
      shards[shard].forEach(then);
    }
  }

  void forEach(BiConsumer<ByteArrayKey, V> then) {
    for (int i = 0; i < shards.length; i++) {
      forEachIn(i, then);
    }
  }

  /** A view of the current content, which never changes. */
  View<V> freeze() {
    View<V> view = new View<>(++views, size, shards.clone());
    live.add(view);
    newestLive = views;
    return view;
  }

  /** Releases a view: its shards can be changed again without a copy. */
  void release(View<V> view) {
    live.remove(view);
    newestLive = live.isEmpty() ? 0 : live.get(live.size() - 1).number;
  }

  private Map<ByteArrayKey, V> writable(int index) {
    Map<ByteArrayKey, V> shard = shards[index];
    if (shard == null) {
      shard = new LinkedHashMap<>();
    } else if (viewsAtCreation[index] < newestLive) {
      shard = new LinkedHashMap<>(shard);
    } else {
      return shard;
    }
    shards[index] = shard;
    viewsAtCreation[index] = views;
    return shard;
  }

  /** The content of a map at one moment. */
  static final class View<V> {
    private final long number;
    private final int size;
    private final Map<ByteArrayKey, V>[] shards;

    private View(long number, int size, Map<ByteArrayKey, V>[] shards) {
      this.number = number;
      this.size = size;
      this.shards = shards;
    }

    int size() {
      return size;
    }

    void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, V> then) {
      if (shards[shard] != null) {
        new TreeMap<>(shards[shard]).forEach(then);
      }
    }

    /** The entries of all shards in order; a shard may be null. */
    Map<ByteArrayKey, V>[] shards() {
      return shards;
    }
  }
}
