package io.synod.typed;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collect what {@code Set.of} and {@code Map.of} will get, which refuse duplicates themselves. A
 * hash table would need several times the heap of the result.
 */
final class Appended {
  private Appended() {}

  static final class Elements<E> extends AbstractSet<E> {
    private final List<E> all = new ArrayList<>();

    @Override
    public boolean add(E element) {
      return all.add(element);
    }

    @Override
    public Iterator<E> iterator() {
      return all.iterator();
    }

    @Override
    public int size() {
      return all.size();
    }
  }

  static final class Entries extends AbstractMap<Object, Object> {
    private final Set<Map.Entry<Object, Object>> all = new Elements<>();

    @Override
    public Object put(Object key, Object value) {
      all.add(Map.entry(key, value));
      return null;
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
      return all;
    }
  }
}
