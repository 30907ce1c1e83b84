package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Keeps the order of a hash table across a restore. That order depends on the number of buckets,
 * which the size does not tell if the table has shrunk, or was made with a capacity. For one
 * thread.
 */
final class HashTables {
  /** Bounds what a few bytes of a snapshot can allocate. */
  private static final int MAX_BITS = 24;
  private static final int FIRST_BITS = 4;
  private static final float LOAD_FACTOR = 0.75f;
  /** Added to the logarithm, in format 4: the table makes its buckets only for its first entry. */
  static final int NOT_YET = 64;

  private final SerialForm serial;
  private final Set<String> fieldsWithKnownLoad = new HashSet<>();
  private final Set<String> fieldsWithHighLoad = new HashSet<>();

  HashTables(SerialForm serial) {
    this.serial = serial;
  }

  /**
   * The logarithm of the buckets, if a table that only grew to this size may have others.
   *
   * @param changed gets what a restore does not keep
   */
  OptionalInt unusualBits(Object table, String where, Consumer<String> changed) {
    Set<?> keys = table instanceof Map<?, ?> map ? map.keySet() : (Set<?>) table;
    int bits = 0;
    for (Spliterator<?> buckets = keys.spliterator(); buckets.trySplit() != null; ) {
      bits++; // each split halves them
    }
    boolean isUnused = bits == 0 && keys.isEmpty();
    long full = (3L << bits) / 4;
    // A concurrent table reverses the order within its buckets when it grows.
    boolean isConcurrent = !(table instanceof HashMap<?, ?> || table instanceof HashSet<?>);
    if (isConcurrent) {
      if (isUnused) {
        changed.accept("has an unused ConcurrentHashMap, which comes back without its initial"
            + " capacity, and so perhaps with another order: use a LinkedHashMap");
      }
    } else if (isUnused || fieldsWithKnownLoad.add(where) // it is too slow for each table
        || keys.size() > full + 1 && fieldsWithHighLoad.add(where)) {
      SerialForm.Sizing sizing = serial.sizingOf(table);
      if (sizing.loadFactor() != LOAD_FACTOR) {
        changed.accept("has a hash table with its own load factor, which comes back without it,"
            + " and so perhaps with another order: use a LinkedHashMap or LinkedHashSet");
      }
      int first = Integer.numberOfTrailingZeros(sizing.firstBuckets());
      if (isUnused && first <= MAX_BITS) {
        return OptionalInt.of(NOT_YET + first);
      }
    }
    boolean usual = !isConcurrent && !keys.isEmpty() && keys.size() < full
        && (bits == FIRST_BITS || bits > FIRST_BITS && keys.size() > full / 2);
    return usual || bits == 0 || bits > MAX_BITS ? OptionalInt.empty() : OptionalInt.of(bits);
  }

  /** The same number for formats 2 and 3, in which a table gets its buckets at once. */
  static int allocated(int bits) {
    return Math.max(1, bits % NOT_YET);
  }

  /** Moves the content into a table of that kind, in which it has the same order. */
  static Set<Object> set(Container kind, int bits, Set<?> content) {
    if (bits >= NOT_YET) {
      return new HashSet<>(buckets(bits - NOT_YET));
    }
    Set<Object> set = kind == Container.HASH_SET
        ? new HashSet<>(buckets(bits)) : ConcurrentHashMap.newKeySet(buckets(bits) / 2);
    set.add(""); // makes the buckets, so that the next snapshot finds them
    set.remove("");
    move(content, set::add);
    return set;
  }

  static Map<Object, Object> map(Container kind, int bits, Map<?, ?> content) {
    if (bits >= NOT_YET) {
      return new HashMap<>(buckets(bits - NOT_YET));
    }
    Map<Object, Object> map = kind == Container.HASH_MAP
        ? new HashMap<>(buckets(bits)) : new ConcurrentHashMap<>(buckets(bits) / 2);
    map.put("", ""); // as above
    map.remove("");
    if (kind != Container.HASH_MAP || content.isEmpty()) {
      move(content.entrySet(), entry -> map.put(entry.getKey(), entry.getValue()));
      return map;
    }
    // After merge() or compute(), a HashMap can have one entry more than put() would leave in its
    // buckets. These methods add to the front of a bucket, so that suits the first entry.
    Object first = content.keySet().iterator().next();
    Object value = content.remove(first);
    move(content.entrySet(), entry -> map.put(entry.getKey(), entry.getValue()));
    map.computeIfAbsent(first, any -> "");
    map.put(first, value);
    return map;
  }

  private static int buckets(int bits) {
    if (bits < 0 || bits > MAX_BITS) {
      throw new KryoException("a hash table with 2^" + bits + " buckets");
    }
    return 1 << bits;
  }

  private static <T> void move(Set<T> from, Consumer<T> to) {
    for (Iterator<T> left = from.iterator(); left.hasNext(); left.remove()) {
      to.accept(left.next());
    }
  }
}
