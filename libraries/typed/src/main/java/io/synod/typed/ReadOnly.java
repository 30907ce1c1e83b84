package io.synod.typed;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What a restore makes of the read-only collections of Guava and Kotlin. Unlike that of a wrapper,
 * their class says that nobody can change the content.
 */
final class ReadOnly {
  private ReadOnly() {}

  /** The caller must not keep the list, set or map. */
  static Object of(Object filled) {
    return filled instanceof Map<?, ?> map ? new Entries(Collections.unmodifiableMap(map))
        : filled instanceof Set<?> set ? new Elements(Collections.unmodifiableSet(set))
        : new Sequence((List<?>) filled);
  }

  /** A warning if it is more than a list, set or map. {@code type} may be that of its stand-in. */
  static Optional<String> loss(Object value, Class<?> type) {
    String name = type.getName();
    // ImmutableMap.of makes a BiMap of a single entry.
    boolean isMore = name.contains("Sorted") || name.contains("Multiset") && !(value instanceof Set)
        || name.contains("BiMap") && value instanceof Map<?, ?> map && map.size() > 1;
    return !isMore ? Optional.empty() : Optional.of("has a " + name.replace("$SerializedForm", "")
        + ", which comes back as a " + (value instanceof SortedSet || value instanceof SortedMap
            ? "modifiable TreeSet or TreeMap" : "plain list, set or map") + ": use one of these");
  }

  private static final class Sequence extends AbstractList<Object> implements RandomAccess {
    private final List<?> all;

    Sequence(List<?> all) {
      this.all = all;
    }

    @Override
    public boolean remove(Object element) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object get(int index) {
      return all.get(index);
    }

    @Override
    public int size() {
      return all.size();
    }
  }

  private static final class Elements extends AbstractSet<Object> {
    private final Set<Object> all;

    Elements(Set<Object> all) {
      this.all = all;
    }

    @Override
    public boolean remove(Object element) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean contains(Object element) {
      return all.contains(element);
    }

    @Override
    public Iterator<Object> iterator() {
      return all.iterator();
    }

    @Override
    public int size() {
      return all.size();
    }
  }

  private static final class Entries extends AbstractMap<Object, Object> {
    private final Map<Object, Object> all;

    Entries(Map<Object, Object> all) {
      this.all = all;
    }

    @Override
    public Object remove(Object key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object get(Object key) {
      return all.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
      return all.containsKey(key);
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
      return all.entrySet();
    }
  }
}
