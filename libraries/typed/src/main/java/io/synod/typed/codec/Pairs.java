package io.synod.typed.codec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shows a list of keys and values in turn as a map, which is quick only to fill and to iterate. */
final class Pairs extends AbstractMap<Object, Object> {
  private final List<Object> keysAndValues;

  Pairs(List<Object> keysAndValues) {
    this.keysAndValues = keysAndValues;
  }

  /** Appends the entry, also if its key is there already. */
  @Override
  public Object put(Object key, Object value) {
    keysAndValues.add(key);
    keysAndValues.add(value);
    return null;
  }

  @Override
  public Set<Map.Entry<Object, Object>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<Object, Object>> iterator() {
        Iterator<Object> all = keysAndValues.iterator();
        return new Iterator<>() {
          @Override
          public boolean hasNext() {
            return all.hasNext();
          }

          @Override
          public Map.Entry<Object, Object> next() {
            return new SimpleImmutableEntry<>(all.next(), all.next());
          }
        };
      }

      @Override
      public int size() {
        return keysAndValues.size() / 2;
      }
    };
  }
}
