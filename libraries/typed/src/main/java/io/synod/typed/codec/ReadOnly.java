package io.synod.typed.codec;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a restore makes of {@code Set.of} and {@code Map.of}, and of the read-only collections of
 * Guava and Kotlin. They iterate as the originals did, which new ones of the JDK would not even do
 * in the same JVM. Unlike that of a wrapper, their class says that nobody can change the content.
 */
final class ReadOnly {
  /** A set or map below this size has no index, and so needs no more heap than the original. */
  private static final int INDEXED = 9;

  private ReadOnly() {}

  static Set<Object> setOf(Collection<?> elements) {
    Object[] all = elements.toArray();
    Set<Object> ofJdk = Set.of(all); // refuses duplicates
    return all.length < 2 ? ofJdk : new Elements(all, all.length < INDEXED ? null : ofJdk);
  }

  static Map<Object, Object> mapOf(Map<?, ?> entries) {
    Map<Object, Object> ofJdk = Map.copyOf(entries);
    return entries.size() < 2 ? ofJdk
        : new Entries(entries, entries.size() < INDEXED ? null : ofJdk);
  }

  /** The caller must not keep the list, set or map. A subclass has another {@link Container}. */
  static Object ofLibrary(Object filled) {
    return filled instanceof Map<?, ?> map ? new Entries(map, map) {}
        : filled instanceof Set<?> set ? new Elements(set.toArray(), set) {}
        : new Sequence((List<?>) filled);
  }

  /**
   * A warning if {@code value} is more than a list, set or map. {@code type} may be that of its
   * stand-in.
   */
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

  private static class Elements extends AbstractSet<Object> {
    private final Object[] all;
    private final Set<?> index;

    Elements(Object[] all, Set<?> index) {
      this.all = all;
      this.index = index;
    }

    @Override
    public boolean contains(Object element) {
      return index != null ? index.contains(element)
          : Arrays.asList(all).contains(Objects.requireNonNull(element));
    }

    @Override
    public Iterator<Object> iterator() {
      return Arrays.asList(all).iterator();
    }

    @Override
    public int size() {
      return all.length;
    }

    @Override
    public boolean addAll(Collection<?> others) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean remove(Object element) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean removeAll(Collection<?> others) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean retainAll(Collection<?> others) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean removeIf(Predicate<? super Object> filter) {
      throw new UnsupportedOperationException();
    }
  }

  private static class Entries extends AbstractMap<Object, Object> {
    private final Object[] keysAndValues;
    private final Map<?, ?> index;

    Entries(Map<?, ?> content, Map<?, ?> index) {
      List<Object> all = new ArrayList<>(2 * content.size());
      new Pairs(all).putAll(content);
      this.keysAndValues = all.toArray();
      this.index = index;
    }

    @Override
    public Object get(Object key) {
      if (index != null) {
        return index.get(key);
      }
      for (int i = 0; i < keysAndValues.length; i += 2) {
        if (key.equals(keysAndValues[i])) {
          return keysAndValues[i + 1];
        }
      }
      return null;
    }

    @Override
    public boolean containsKey(Object key) {
      return index != null ? index.containsKey(key) : get(key) != null;
    }

    @Override
    public boolean containsValue(Object value) {
      return index != null ? index.containsValue(value)
          : super.containsValue(Objects.requireNonNull(value));
    }

    @Override
    public int size() {
      return keysAndValues.length / 2;
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
      return new Pairs(Arrays.asList(keysAndValues)).entrySet();
    }

    @Override
    public void putAll(Map<?, ?> others) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object putIfAbsent(Object key, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object remove(Object key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean remove(Object key, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object replace(Object key, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean replace(Object key, Object expected, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void replaceAll(BiFunction<? super Object, ? super Object, ?> function) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object compute(Object key, BiFunction<? super Object, ? super Object, ?> function) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object computeIfAbsent(Object key, Function<? super Object, ?> function) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object computeIfPresent(
        Object key, BiFunction<? super Object, ? super Object, ?> function) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object merge(
        Object key, Object value, BiFunction<? super Object, ? super Object, ?> function) {
      throw new UnsupportedOperationException();
    }
  }
}
