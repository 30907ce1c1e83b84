package io.synod.tools.torture.workload;

import java.util.EnumMap;
import java.util.Map;

/**
 * Names the keys that clients use. After a number of operations, or when too many have an unknown
 * outcome, a new key begins: the check of a key needs time that grows with both. Any thread.
 */
final class KeyRing {
  /** What the clients do with a key. */
  enum Kind { REGISTER, TEXT, COUNTER, ACCOUNTS }

  private static final int OPERATIONS = 200;
  private static final int UNKNOWN = 6;

  private static final class Generation {
    private int number;
    private int operations;
    private int unknown;
  }

  private final Map<Kind, Generation> generations = new EnumMap<>(Kind.class);

  KeyRing() {
    for (Kind kind : Kind.values()) {
      generations.put(kind, new Generation());
    }
  }

  /** The key for the next operation. */
  synchronized String next(Kind kind) {
    Generation now = generations.get(kind);
    if (now.operations >= OPERATIONS || now.unknown >= UNKNOWN) {
      now.number++;
      now.operations = 0;
      now.unknown = 0;
    }
    now.operations++;
    return name(kind, now.number);
  }

  /** Counts an operation with an unknown outcome. */
  synchronized void unknown(Kind kind, String key) {
    Generation now = generations.get(kind);
    if (key.equals(name(kind, now.number))) {
      now.unknown++;
    }
  }

  private static String name(Kind kind, int number) {
    // The accounts of one key are used together, so they need the same hash tag.
    return kind.name().toLowerCase(java.util.Locale.ROOT) + "-"
        + (kind == Kind.ACCOUNTS ? "{" + number + "}" : number);
  }
}
