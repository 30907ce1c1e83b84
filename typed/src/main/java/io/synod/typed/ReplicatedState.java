package io.synod.typed;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of a snapshot.
 *
 * @param number the number of commands that took effect
 * @param version the active version of the application
 * @param announced the last version that each replica has announced
 * @param state the state of the application
 */
record ReplicatedState(
    long number, int version, SortedMap<String, Integer> announced, Object state) {
  ReplicatedState applied(long tokenFloor) {
    return new ReplicatedState(Math.max(number, tokenFloor) + 1, version, announced, state);
  }

  /** The context of the last command that took effect, or of a query. */
  Context context(long timeMillis) {
    return new Context(number, timeMillis, version);
  }

  /** Activates the highest version that all replicas have announced, if it is later. */
  ReplicatedState announced(Announcement announcement) {
    SortedMap<String, Integer> all = new TreeMap<>(announced);
    all.put(announcement.replica(), announcement.version());
    all.keySet().retainAll(announcement.replicas());
    int common = announcement.replicas().stream()
        .mapToInt(replica -> all.getOrDefault(replica, 1)).min().orElse(1);
    return new ReplicatedState(number, Math.max(version, common), all, state);
  }
}
