package io.synod.testkit.oracle.history;

import java.util.Arrays;

/**
 * Facts with numbers (an instance, the position of a command), of which only the most recent ones
 * are kept. Oracles need only facts near the end of the log, and a long run must not fill the
 * memory. It is a direct-mapped table: a new fact overwrites an old one, which is then unknown.
 */
public final class BoundedHistory<V> {
  private static final int FEWEST = 8;

  private final int max;
  private long[] keys = new long[FEWEST];
  private Object[] facts = new Object[FEWEST];

  /**
   * Keeps at least the {@code max} highest of consecutive numbers; {@code max} is a power of two.
   */
  public BoundedHistory(int max) {
    this.max = max;
  }

  /** The fact with that number; null if there is none or it is too old. */
  @SuppressWarnings("unchecked") // The table contains only facts of that type.
  public V get(long key) {
    int slot = slot(key);
    return keys[slot] == key ? (V) facts[slot] : null;
  }

  /** Stores a fact, which may overwrite an older one. */
  public void put(long key, V fact) {
    int slot = slot(key);
    while (facts[slot] != null && keys[slot] != key && facts.length < max) {
      grow();
      slot = slot(key);
    }
    if (facts[slot] == null || keys[slot] <= key) {
      keys[slot] = key;
      facts[slot] = fact;
    }
  }

  /** Deletes all facts. */
  void clear() {
    keys = new long[FEWEST];
    facts = new Object[FEWEST];
  }

  private int slot(long key) {
    return (int) key & facts.length - 1;
  }

  private void grow() {
    long[] oldKeys = keys;
    Object[] oldFacts = facts;
    keys = Arrays.copyOf(keys, keys.length * 2);
    facts = new Object[keys.length];
    for (int i = 0; i < oldFacts.length; i++) {
      if (oldFacts[i] != null) {
        int slot = slot(oldKeys[i]);
        keys[slot] = oldKeys[i];
        facts[slot] = oldFacts[i];
      }
    }
  }
}
