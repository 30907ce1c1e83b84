package io.synod.typed;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;

/** Finds the enum of an {@link EnumSet} or {@link EnumMap}, and makes one for such a class. */
@SuppressWarnings({"unchecked", "rawtypes"}) // the enum is known only at runtime
final class EnumContainers {
  private EnumContainers() {}

  /** Also for a wrapper of such a set. */
  static Class<?> typeOf(Object container, SerialForm serial) {
    Collection<?> keys =
        container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    if (keys.isEmpty() && keys instanceof EnumSet set) {
      keys = EnumSet.complementOf(set);
    }
    return keys.isEmpty()
        ? serial.enumOf(container) : ((Enum<?>) keys.iterator().next()).getDeclaringClass();
  }

  static Object set(Class<?> type, Collection<?> elements) {
    EnumSet set = EnumSet.noneOf((Class) type);
    set.addAll(elements);
    return set;
  }

  static Object map(Class<?> type, Map<?, ?> entries) {
    EnumMap map = new EnumMap(type);
    map.putAll(entries);
    return map;
  }
}
