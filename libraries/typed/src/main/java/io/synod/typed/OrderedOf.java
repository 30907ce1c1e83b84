package io.synod.typed;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a restore makes of {@code Set.of} and {@code Map.of}. They behave like these, and iterate as
 * they did, which new ones of the JDK would not even do in the same JVM.
 */
final class OrderedOf {
  /** A smaller one is searched, and so needs no more heap than the original. */
  private static final int INDEXED = 9;

  private OrderedOf() {}

  static Set<Object> set(Collection<?> elements) {
    Object[] all = elements.toArray();
    Set<Object> ofJdk = Set.of(all); // refuses duplicates
    return all.length < 2 ? ofJdk : new Elements(all, all.length < INDEXED ? null : ofJdk);
  }

  static Map<Object, Object> map(Map<?, ?> entries) {
    Map<Object, Object> ofJdk = Map.copyOf(entries);
    if (entries.size() < 2) {
      return ofJdk;
    }
    Object[] all = new Object[2 * entries.size()];
    int next = 0;
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      all[next++] = entry.getKey();
      all[next++] = entry.getValue();
    }
    return new Entries(all, entries.size() < INDEXED ? null : ofJdk);
  }

  private static final class Elements extends AbstractSet<Object> {
    private final Object[] all;
    private final Set<Object> index;

    Elements(Object[] all, Set<Object> index) {
      this.all = all;
      this.index = index;
    }

    @Override
    public boolean contains(Object element) {
      return (index == null ? Arrays.asList(all) : index).contains(Objects.requireNonNull(element));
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

  private static final class Entries extends AbstractMap<Object, Object> {
    private final Object[] keysAndValues;
    private final Map<Object, Object> index;

    Entries(Object[] keysAndValues, Map<Object, Object> index) {
      this.keysAndValues = keysAndValues;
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
      return get(key) != null;
    }

    @Override
    public boolean containsValue(Object value) {
      return super.containsValue(Objects.requireNonNull(value));
    }

    @Override
    public int size() {
      return keysAndValues.length / 2;
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Map.Entry<Object, Object>> iterator() {
          return new AbstractList<Map.Entry<Object, Object>>() {
            @Override
            public Map.Entry<Object, Object> get(int i) {
              return Map.entry(keysAndValues[2 * i], keysAndValues[2 * i + 1]);
            }

            @Override
            public int size() {
              return Entries.this.size();
            }
          }.iterator();
        }

        @Override
        public int size() {
          return Entries.this.size();
        }
      };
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
