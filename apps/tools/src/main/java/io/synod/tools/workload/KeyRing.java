package io.synod.tools.workload;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Names the keys that clients use. After a number of operations, or when too many have an unknown
 * outcome, a new key begins: the check of a key needs time that grows with both. Any thread.
 */
public final class KeyRing {
  /** What the clients do with a key. They only read and write a {@code PLAIN} one. */
  public enum Kind { REGISTER, TEXT, COUNTER, ACCOUNTS, PLAIN }

  private static final int OPERATIONS = 200;
  private static final int UNKNOWN = 6;

  private static final class Key {
    private final String name;
    private int operations;
    private int unknown;

    Key(String name) {
      this.name = name;
    }
  }

  private final List<Kind> kinds;
  private final Map<Kind, Deque<Key>> inUse = new EnumMap<>(Kind.class);
  private int created;

  /** The clients use {@code width} keys of each kind in turn. */
  public KeyRing(List<Kind> kinds, int width) {
    this.kinds = List.copyOf(kinds);
    for (Kind kind : kinds) {
      inUse.put(kind, new ArrayDeque<>(Stream.generate(() -> create(kind)).limit(width).toList()));
    }
  }

  Kind anyKind(Random random) {
    return kinds.get(random.nextInt(kinds.size()));
  }

  /** The key for the next operation. */
  synchronized String next(Kind kind) {
    Key key = inUse.get(kind).remove();
    if (key.operations >= OPERATIONS || key.unknown >= UNKNOWN) {
      key = create(kind);
    }
    key.operations++;
    inUse.get(kind).add(key);
    return key.name;
  }

  /** Counts an operation with an unknown outcome. */
  synchronized void unknown(Kind kind, String name) {
    inUse.get(kind).stream().filter(key -> key.name.equals(name)).forEach(key -> key.unknown++);
  }

  private Key create(Kind kind) {
    int number = created++;
    // The accounts of one key are used together, so they need the same hash tag.
    return new Key(kind.name().toLowerCase(Locale.ROOT) + "-"
        + (kind == Kind.ACCOUNTS ? "{" + number + "}" : number));
  }

  static Kind kindOf(String key) {
    return Kind.valueOf(key.substring(0, key.indexOf('-')).toUpperCase(Locale.ROOT));
  }

  /** Keys are numbered from 0, in the order of their first use. Not for accounts. */
  public static int numberOf(String key) {
    return Integer.parseInt(key.substring(key.indexOf('-') + 1));
  }
}
