package io.synod.typed;

import io.synod.api.format.Feature;
import io.synod.api.replication.StateMachine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The tree of keys that {@link Keyed} describes. */
public final class Keys {
  private static final char SEPARATOR = '/';
  private static final char AFTER_SEPARATOR = SEPARATOR + 1;
  private static final List<String> ALL = List.of("");

  private Keys() {}

  /** The keys of a command or query, without separators at their ends. */
  public static List<String> of(Object request) {
    return trimmed(named(request));
  }

  /** The same for a command in the log, by the rule that all replicas had at that point. */
  public static List<String> of(Object command, StateMachine.Context log) {
    return trimmed(named(command), log);
  }

  /** The keys as the request names them. */
  static List<String> named(Object request) {
    return request instanceof Keyed keyed ? keyed.keys() : ALL;
  }

  public static List<String> trimmed(List<String> keys, StateMachine.Context log) {
    return Feature.TRIMMED_KEYS.isIn(log.logFormat()) ? trimmed(keys) : keys;
  }

  public static List<String> trimmed(List<String> keys) {
    for (String key : keys) {
      if (trimmed(key).length() < key.length()) {
        return keys.stream().map(Keys::trimmed).toList();
      }
    }
    return keys;
  }

  private static String trimmed(String key) {
    int end = key.length();
    while (end > 0 && key.charAt(end - 1) == SEPARATOR) {
      end--;
    }
    return key.substring(0, end);
  }

  /** 0 for the empty key, 1 for {@code users}, 2 for {@code users/7}. */
  public static long depth(String key) {
    return key.isEmpty() ? 0 : 1 + key.chars().filter(one -> one == SEPARATOR).count();
  }

  public static boolean covers(String upper, String key) {
    return upper.isEmpty() || key.startsWith(upper)
        && (key.length() == upper.length() || key.charAt(upper.length()) == SEPARATOR);
  }

  /** The values at that key, above it and below it, in the order of their keys. */
  public static <V> Stream<V> overlapping(SortedMap<String, V> tree, String key) {
    if (key.isEmpty() || tree.isEmpty()) {
      return tree.values().stream();
    }
    return Stream.concat(atAndAbove(tree, key).stream(), below(tree, key).values().stream());
  }

  /** The first of {@link #overlapping}. Without streams, because each command asks. */
  public static <V> Optional<V> firstOverlapping(SortedMap<String, V> tree, String key) {
    List<V> upper = atAndAbove(tree, key);
    Iterator<V> found = (upper.isEmpty() ? below(tree, key).values() : upper).iterator();
    return found.hasNext() ? Optional.of(found.next()) : Optional.empty();
  }

  private static <V> List<V> atAndAbove(SortedMap<String, V> tree, String key) {
    List<V> found = new ArrayList<>();
    Optional.ofNullable(tree.get("")).ifPresent(found::add);
    for (int end = key.indexOf(SEPARATOR, 1); end > 0; end = key.indexOf(SEPARATOR, end + 1)) {
      String upper = key.substring(0, end);
      Optional.ofNullable(tree.get(upper)).ifPresent(found::add);
      if (below(tree, upper).isEmpty()) {
        break; // so a long key of separators costs no more than the keys of the tree
      }
    }
    Optional.ofNullable(tree.get(key)).ifPresent(found::add);
    return found;
  }

  /** A view of the entries below that key. */
  public static <V> SortedMap<String, V> below(SortedMap<String, V> tree, String key) {
    return key.isEmpty() ? tree.tailMap("\0") : tree.subMap(key + SEPARATOR, key + AFTER_SEPARATOR);
  }
}
