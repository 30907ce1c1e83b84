package io.synod.api.model;

import java.util.random.RandomGenerator;

/**
 * Identifies one store of a node. The number is drawn when the store is created, so that peers can
 * distinguish a new, empty store from the one that made promises. 0 in the members of a
 * configuration file means "the first store under this id".
 */
public record Incarnation(long number) {
  /** For a member of era 0: the first store under that id. */
  public static final Incarnation FIRST_STORE = new Incarnation(0);

  /** @deprecated Use {@link #FIRST_STORE}. */
  @Deprecated
  public static final Incarnation FOUNDING = FIRST_STORE;

  /**
   * Only in a requested configuration: the store that answers under that id when the change is
   * made. Never in a decided configuration.
   */
  public static final Incarnation PRESENT = new Incarnation(-1);

  /** The identity of a new store: a random number that is none of the placeholders. */
  public static Incarnation random(RandomGenerator random) {
    Incarnation drawn = new Incarnation(random.nextLong());
    return drawn.isStore() ? drawn : random(random);
  }

  /** Whether it identifies a store, and is no placeholder. */
  public boolean isStore() {
    return !equals(FIRST_STORE) && !equals(PRESENT);
  }

  @Override
  public String toString() {
    return Long.toHexString(number);
  }
}
