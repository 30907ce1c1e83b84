package io.synod.typed.codec;

import io.synod.typed.Context;
import java.util.List;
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
public record ReplicatedState(
    long number, int version, SortedMap<String, Integer> announced, Object state) {
  public ReplicatedState applied(long tokenFloor) {
    return new ReplicatedState(Math.max(number, tokenFloor) + 1, version, announced, state);
  }

  /** The context of the last command that took effect, or of a query. */
  public Context context(long timeMillis) {
    return new Context(number, timeMillis, version);
  }

  /**
   * The rule until a leader has written an {@code Agreement}, as in the releases up to a8a64b76:
   * the announcement alone says who the replicas are.
   */
  public ReplicatedState announced(Announcement announcement) {
    ReplicatedState next = runs(announcement.replica(), announcement.version());
    next.announced.keySet().retainAll(announcement.replicas());
    return new ReplicatedState(
        number, Math.max(version, next.common(announcement.replicas())), next.announced, state);
  }

  /** A replica runs that version. */
  public ReplicatedState runs(String replica, int release) {
    SortedMap<String, Integer> all = new TreeMap<>(announced);
    all.put(replica, release);
    return new ReplicatedState(number, version, all, state);
  }

  /** The highest version that all these replicas have announced. */
  public int common(List<String> replicas) {
    return replicas.stream().mapToInt(this::announcedBy).min().orElse(1);
  }

  public int announcedBy(String replica) {
    return announced.getOrDefault(replica, 1);
  }

  /** Activates that version, if it is later. What was announced up to it is no longer needed. */
  public ReplicatedState activated(int wanted) {
    int active = Math.max(version, wanted);
    SortedMap<String, Integer> later = new TreeMap<>(announced);
    later.values().removeIf(release -> release <= active);
    return new ReplicatedState(number, active, later, state);
  }
}
