package io.synod.typed.codec;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;

/**
 * What a restore makes of {@code Set.of} and {@code Map.of}. They iterate as they did, but their
 * class still says that other replicas have another order.
 */
final class Unordered {
  private Unordered() {}

  static final class Elements extends LinkedHashSet<Object> {
    private static final long serialVersionUID = 1L;
  }

  static final class Entries extends LinkedHashMap<Object, Object> {
    private static final long serialVersionUID = 1L;
  }
}
