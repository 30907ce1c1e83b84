package io.synod.testkit.simulator.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * What the disk has of the names in directories. Each directory may lose any of its latest changes
 * since its fsync. A rename is kept or lost as a whole, also between two directories. Files and
 * directories are known by their keys, so that links and renames keep their identity.
 */
final class DurableNames {
  /** That name leads to this file, or to none. */
  record Entry(Object directory, String name, Optional<Object> file) {}

  private final Map<Object, SortedMap<String, Object>> current = new HashMap<>();
  private final Map<Object, SortedMap<String, Object>> durable = new HashMap<>();
  private final List<List<Entry>> changes = new ArrayList<>();

  /** These entries are so now, by one atomic change or by none. */
  void seen(List<Entry> entries) {
    if (apply(entries, current)) {
      changes.add(entries);
    }
  }

  private static boolean apply(List<Entry> change, Map<Object, SortedMap<String, Object>> to) {
    boolean changed = false;
    for (Entry entry : change) {
      Map<String, Object> names = to.computeIfAbsent(entry.directory, any -> new TreeMap<>());
      Object before = entry.file.isPresent()
          ? names.put(entry.name, entry.file.get()) : names.remove(entry.name);
      changed |= !entry.file.equals(Optional.ofNullable(before));
    }
    return changed;
  }

  Set<String> seenIn(Object directory) {
    return current.getOrDefault(directory, new TreeMap<>()).keySet();
  }

  SortedMap<String, Object> durableIn(Object directory) {
    return durable.getOrDefault(directory, new TreeMap<>());
  }

  /** A rename also takes the earlier changes of its other directory to the disk. */
  void forced(Object directory) {
    Set<Object> reached = new HashSet<>(Set.of(directory));
    Deque<List<Entry>> written = new ArrayDeque<>();
    for (int i = changes.size() - 1; i >= 0; i--) {
      if (touches(changes.get(i), reached)) {
        changes.get(i).forEach(entry -> reached.add(entry.directory));
        written.addFirst(changes.remove(i));
      }
    }
    written.forEach(change -> apply(change, durable));
  }

  /** Decides which of the other changes have reached the disk. */
  void losePower(RandomGenerator random) {
    Map<Object, Integer> left = new HashMap<>();
    changes.forEach(change -> left.merge(change.get(0).directory, 1, Integer::sum));
    Set<Object> ended = new HashSet<>();
    for (List<Entry> change : changes) {
      int later = left.merge(change.get(0).directory, -1, Integer::sum);
      if (touches(change, ended) || random.nextInt(later + 2) == 0) { // each end is equally likely
        change.forEach(entry -> ended.add(entry.directory));
      } else {
        apply(change, durable);
      }
    }
    changes.clear();
  }

  private static boolean touches(List<Entry> change, Set<Object> directories) {
    for (Entry entry : change) {
      if (directories.contains(entry.directory)) {
        return true;
      }
    }
    return false;
  }
}
