package io.synod.typed.codec;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Knows whether a {@link LinkedHashMap} has the order of access. No method says it, and a read
 * changes such a map, so only a clone can show it. The answer for a large map is kept as long as
 * that map lives. Thread-safe.
 */
final class AccessOrders {
  static final int LARGE = 32;

  /** The key for a map is its view of the values, which lives as long and equals only itself. */
  private final Map<Object, Boolean> known = Collections.synchronizedMap(new WeakHashMap<>());

  boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
    return map.size() < LARGE ? isShownByClone(map)
        : Optional.ofNullable(known.get(map.values()))
            .orElseGet(() -> remember(map, isShownByClone(map)));
  }

  /** Records the order of {@code map}, which spares a clone. Returns {@code hasAccessOrder}. */
  boolean remember(Object map, boolean hasAccessOrder) {
    known.put(((Map<?, ?>) map).values(), hasAccessOrder);
    return hasAccessOrder;
  }

  @SuppressWarnings("unchecked") // only the clone gets other keys
  static boolean isShownByClone(LinkedHashMap<?, ?> map) {
    Map<Object, Object> clone = (Map<Object, Object>) map.clone();
    clone.clear();
    clone.put(0, "");
    clone.put(1, "");
    clone.put(0, "");
    return clone.keySet().iterator().next().equals(1);
  }
}
