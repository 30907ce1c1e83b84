package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes results and events, whose bytes replicas compare. So they show neither the order of a hash
 * table, nor whether a collection has been restored, which takes off its wrappers.
 */
final class ComparedEncoder extends Encoder {
  private final Wrappers wrappers = new Wrappers();

  ComparedEncoder(Kryo kryo) {
    super(kryo);
  }

  @Override
  boolean sorts(Object container) {
    return wrappers.hasNoOrder(container);
  }

  @Override
  boolean keepsComparator(Container declared) {
    return declared == Container.SORTED_SET || declared == Container.SORTED_MAP;
  }

  /** Here the class of a value chooses its bytes, so it gets the one that a restore gives it. */
  @Override
  void anyObject(Object value) {
    Object real = wrappers.unwrap(value);
    super.anyObject(real instanceof EnumSet<?> set ? new TreeSet<>(set)
        : real instanceof EnumMap<?, ?> map ? new TreeMap<>(map) : real);
  }
}
