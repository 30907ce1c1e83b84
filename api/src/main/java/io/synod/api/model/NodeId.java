package io.synod.api.model;

import java.util.Objects;

/**
 * The permanent name of a node, such as {@code n1} or {@code db1.example.org}. It is not an
 * address. If the node gets another store, the store has another incarnation. Ordered by length,
 * then by characters, so that n2 precedes n10.
 */
public record NodeId(String name) implements Comparable<NodeId> {
  private static final int MAX = 64;

  /** Refuses names that are not possible in a file name, a log line or a configuration key. */
  public NodeId {
    Objects.requireNonNull(name, "name");
    if (name.isEmpty() || name.length() > MAX || !allowed(name)) {
      throw new IllegalArgumentException(
          "a node id is 1 to 64 letters, digits, '-' or '_', with single dots between them, but"
              + " was " + (name.length() > MAX
                  ? name.length() + " characters long" : "'" + name + "'")
              + (name.contains("/") ? "; name a member without its site" : ""));
    }
    name = name.intern(); // each message compares several ids
  }

  /** Short form of the constructor. */
  public static NodeId of(String name) {
    return new NodeId(name);
  }

  private static boolean allowed(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean isInnerDot = c == '.' && i > 0 && i < name.length() - 1 && name.charAt(i - 1) != '.';
      if (c >= 128 || !(Character.isLetterOrDigit(c) || c == '-' || c == '_' || isInnerDot)) {
        return false;
      }
    }
    return true;
  }

  /** Names are interned, so equal names are the same object. */
  @Override
  public boolean equals(Object other) {
    return other instanceof NodeId id && name == id.name;
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public int compareTo(NodeId other) {
    if (name == other.name) {
      return 0;
    }
    int order = name.length() - other.name.length();
    for (int i = 0; order == 0 && i < name.length(); i++) { // faster than String for short names
      order = name.charAt(i) - other.name.charAt(i);
    }
    return order;
  }

  @Override
  public String toString() {
    return name;
  }
}
