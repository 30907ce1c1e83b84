package io.synod.typed.codec;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Knows whether a {@link LinkedHashMap} has the order of access. No method says it, and a read
 * changes such a map, so only a clone can show it. The answer for a large map is kept as long as
 * that map lives. Thread-safe.
 */
final class AccessOrders {
  static final int LARGE = 32;

  private final Map<Key, Boolean> known = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
    if (map.size() < LARGE) {
      return isShownByClone(map);
    }
    Boolean answer = known.get(new Key(map, null));
    if (answer == null) {
      answer = isShownByClone(map);
      remember(map, answer);
    }
    return answer;
  }

  /** Spares the clone. */
  void remember(Object map, boolean hasAccessOrder) {
    for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
      known.remove((Key) gone);
    }
    known.put(new Key(map, collected), hasAccessOrder);
  }

  @SuppressWarnings("unchecked") // only the clone gets other keys
  private static boolean isShownByClone(LinkedHashMap<?, ?> map) {
    Map<Object, Object> clone = (Map<Object, Object>) map.clone();
    clone.clear();
    clone.put(0, "");
    clone.put(1, "");
    clone.put(0, "");
    return clone.keySet().iterator().next().equals(1);
  }

  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object map, ReferenceQueue<Object> queue) {
      super(map, queue);
      hash = System.identityHashCode(map);
    }

    @Override
    public boolean equals(Object other) {
      return other == this || other instanceof Key key && get() != null && key.refersTo(get());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
