package io.synod.typed;

import io.synod.typed.codec.StoredEntries;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * A sorted map that can be larger than the heap. Only a field of the state record can be one.
 * {@code RocksStateMachine} of {@code synod-typed-rocksdb} keeps it on disk;
 * {@link TypedStateMachine} keeps it in the heap, which suits tests and the simulator.
 *
 * <p>Only commands and queries may call it, and only commands may change it. A command sees its own
 * changes; if it is rejected, they are undone. A table stores copies, so a changed value must be
 * put again. Nothing is null. An I/O error stops the replica, also if it is caught.
 *
 * <p>A field that was a {@code Map} or {@code SortedMap} may become a table, and keeps its entries.
 * A table on disk cannot become a map again.
 *
 * @param <K> {@code String}, {@code Long}, {@code Integer}, {@code Short}, {@code Byte},
 *     {@code Character}, {@code Boolean}, {@code UUID}, {@code Instant}, {@code Duration} or an
 *     enum, in natural order; {@code byte[]}, as unsigned bytes; or a record of these, sorted field
 *     by field, which can never get more fields
 * @param <V> any type that {@link Types} allows for a field
 */
public final class Table<K, V> {
  /** The entries of a snapshot or the initial state, until the table gets its place. */
  private Map<?, ?> unplaced;
  private final StoredEntries stored;
  private Tables.Place place;

  Table(Map<?, ?> entries, StoredEntries stored) {
    this.unplaced = entries;
    this.stored = stored;
  }

  /** For the initial state. It cannot be used itself: the state machine works with a copy. */
  public static <K, V> Table<K, V> empty() {
    return new Table<>(Map.of(), new StoredEntries());
  }

  /** As {@link #empty}, for an initial state in which the table has these entries. */
  public static <K, V> Table<K, V> of(Map<K, V> entries) {
    return new Table<>(new LinkedHashMap<>(entries), new StoredEntries());
  }

  /** The value of that key, if it has one. */
  @SuppressWarnings("unchecked") // the codec is that of the declared type
  public Optional<V> get(K key) {
    return (Optional<V>) place().get(key);
  }

  /** The value of that key, or else {@code otherwise}. */
  public V getOrDefault(K key, V otherwise) {
    return get(key).orElse(otherwise);
  }

  /** Sets the value of a key. */
  public void put(K key, V value) {
    place().put(key, Objects.requireNonNull(value, "a table has no null values"));
  }

  /** Removes a key, if it exists. */
  public void delete(K key) {
    place().put(key, null);
  }

  /** As {@link Map#merge}: sets the value, or combines the present one with it; null deletes. */
  public V merge(K key, V value, BinaryOperator<V> combine) {
    Optional<V> before = get(key);
    V after = before.isPresent() ? combine.apply(before.get(), value) : value;
    place().put(key, after);
    return after;
  }

  /** The first entries, at most {@code limit}, as a new map in the order of the keys. */
  public Map<K, V> scan(int limit) {
    return range(Optional.empty(), Optional.empty(), limit);
  }

  /** As {@link #scan(int)}, from this key on. */
  public Map<K, V> scan(K from, int limit) {
    return range(Optional.of(from), Optional.empty(), limit);
  }

  /** As {@link #scan(int)}, from the first key to before the second. */
  public Map<K, V> scan(K from, K to, int limit) {
    return range(Optional.of(from), Optional.of(to), limit);
  }

  @SuppressWarnings("unchecked") // as above
  private Map<K, V> range(Optional<?> from, Optional<?> to, int limit) {
    return (Map<K, V>) place().scan(from, to, limit);
  }

  Tables.Place place() {
    if (place == null) {
      throw new IllegalStateException("a table works only in the commands and queries of a state"
          + " machine, not in the initial state or in a constructor");
    }
    return place;
  }

  /** Returns the entries that belong there. */
  Map<?, ?> moveTo(Tables.Place own) {
    Map<?, ?> entries = unplaced;
    unplaced = Map.of();
    place = own;
    return entries;
  }

  /** Further entries that belong there, unless they have been moved. */
  StoredEntries stored() {
    return stored;
  }

  boolean isOnDisk() {
    return place != null && place.isOnDisk();
  }

  /** The entries that the stream of a snapshot must have. */
  Map<?, ?> inHeap() {
    return place == null || isOnDisk() ? unplaced : scan(Integer.MAX_VALUE);
  }

  /** The name of its field, which is the same at every replica. */
  @Override
  public String toString() {
    return place == null ? "table" : "table " + place.name();
  }
}
