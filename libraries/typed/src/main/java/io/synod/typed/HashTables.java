package io.synod.typed;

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
 * which the size does not tell if the table has shrunk, or was made with a capacity.
 */
final class HashTables {
  /** Bounds what a few bytes of a snapshot can allocate. */
  private static final int MAX_BITS = 24;
  private static final int FIRST_BITS = 4;

  private HashTables() {}

  /** The logarithm of the buckets, if a table that only grew to this size may have others. */
  static OptionalInt unusualBits(Object table, Container kind) {
    if (kind != Container.HASH_MAP && kind != Container.HASH_SET
        && kind != Container.CONCURRENT_MAP && kind != Container.CONCURRENT_SET) {
      return OptionalInt.empty();
    }
    Set<?> keys = table instanceof Map<?, ?> map ? map.keySet() : (Set<?>) table;
    int bits = 0;
    for (Spliterator<?> buckets = keys.spliterator(); buckets.trySplit() != null; ) {
      bits++; // each split halves them
    }
    long full = (3L << bits) / 4;
    boolean usual = keys.size() < full
        && (bits == FIRST_BITS || bits > FIRST_BITS && keys.size() > full / 2);
    return usual || bits == 0 || bits > MAX_BITS ? OptionalInt.empty() : OptionalInt.of(bits);
  }

  /** Moves the content into a table of that kind, in which it has the same order. */
  static Set<Object> set(Container kind, int bits, Set<?> content) {
    Set<Object> set = kind == Container.HASH_SET
        ? new HashSet<>(buckets(bits)) : ConcurrentHashMap.newKeySet(buckets(bits) / 2);
    set.add(""); // makes the buckets, so that the next snapshot finds them
    set.remove("");
    move(content, set::add);
    return set;
  }

  static Map<Object, Object> map(Container kind, int bits, Map<?, ?> content) {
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
    if (bits < 1 || bits > MAX_BITS) {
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
