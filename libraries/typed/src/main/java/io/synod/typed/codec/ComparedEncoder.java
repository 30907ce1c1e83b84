package io.synod.typed.codec;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Writes results and events, whose bytes replicas compare. So they show neither the order of a hash
 * table, nor whether a collection has been restored, which takes off its wrappers.
 */
final class ComparedEncoder extends Encoder {
  private boolean showsOrder;
  private boolean sortsAll;

  ComparedEncoder(AppKryo kryo) {
    super(kryo);
  }

  @Override
  boolean sorts(Object container) {
    Wrappers.Order order = kryo.wrappers.orderOf(container);
    if (order == Wrappers.Order.NONE) {
      return true;
    }
    int size = container instanceof Map<?, ?> map ? map.size()
        : container instanceof Set<?> set ? set.size() : 0;
    boolean hasOwnOrder = size > 1 && order == Wrappers.Order.OWN;
    showsOrder |= hasOwnOrder;
    return hasOwnOrder && sortsAll;
  }

  /** As {@link Codec#withoutOrders}. */
  Optional<byte[]> withoutOrders(Supplier<byte[]> encoding) {
    if (!showsOrder) {
      return Optional.empty();
    }
    sortsAll = true;
    try {
      return Optional.of(encoding.get());
    } finally {
      sortsAll = false;
      showsOrder = false;
    }
  }

  @Override
  Comparator<?> comparatorOf(Object container, Container declared) {
    return declared == Container.SORTED_SET || declared == Container.SORTED_MAP
        ? super.comparatorOf(container, declared) : null;
  }

  /** Here the class of a value chooses its bytes, so it gets the one that a restore gives it. */
  @Override
  void anyObject(Object value) {
    Object real = kryo.wrappers.unwrap(value);
    super.anyObject(real instanceof EnumSet<?> set ? new TreeSet<>(set)
        : real instanceof EnumMap<?, ?> map ? new TreeMap<>(map) : real);
  }
}
