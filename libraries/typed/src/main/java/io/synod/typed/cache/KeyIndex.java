package io.synod.typed.cache;

import io.synod.typed.Keys;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the ids of leases by their keys. */
record KeyIndex(SortedMap<String, SortedSet<String>> ids) {
  KeyIndex() {
    this(new TreeMap<>());
  }

  void add(String id, List<String> keys) {
    keys.forEach(key -> ids.computeIfAbsent(key, same -> new TreeSet<>()).add(id));
  }

  void remove(String id, List<String> keys) {
    keys.forEach(key -> ids.computeIfPresent(
        key, (same, those) -> those.remove(id) && those.isEmpty() ? null : those));
  }

  /** An id may come more than once. */
  Stream<String> overlapping(List<String> keys) {
    return keys.stream().flatMap(key -> Keys.overlapping(ids, key)).flatMap(Set::stream);
  }
}
