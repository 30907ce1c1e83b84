package io.synod.typed.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An order that is the same in every JVM, for sets and maps that have none of their own. Tables
 * store it, and replicas compare it, so it never changes.
 *
 * @param active fields of later versions do not count, because other replicas lack them
 */
record FixedOrder(AppKryo kryo, int active) {
  private record Encoded(byte[] bytes, Object value) {}

  List<?> of(Collection<?> elements, ValueCodec codec) {
    if (haveNaturalOrder(elements)) {
      return elements.stream().sorted().toList();
    }
    Encoder out = new CanonicalEncoder(kryo).upTo(active);
    ValueCodec orNull = codec.orNull();
    return elements.stream().map(value -> {
      out.reset();
      orNull.write(out, value);
      return new Encoded(out.toBytes(), value);
    }).sorted(Comparator.comparing(Encoded::bytes, Arrays::compare)).map(Encoded::value).toList();
  }

  /** Without {@code get}, which would change a map in the order of access. */
  Map<?, ?> of(Map<?, ?> map, ValueCodec key) {
    List<Object> keys = new ArrayList<>();
    IdentityHashMap<Object, Object> values = new IdentityHashMap<>(map.size());
    map.forEach((one, value) -> {
      keys.add(one);
      values.put(one, value);
    });
    Map<Object, Object> ordered = new LinkedHashMap<>();
    of(keys, key).forEach(one -> ordered.put(one, values.get(one)));
    return ordered;
  }

  private static boolean haveNaturalOrder(Collection<?> values) {
    Class<?> type = values.isEmpty() ? Void.class : typeOf(values.iterator().next());
    return (type == String.class || type == Integer.class || type == Long.class || type.isEnum())
        && values.stream().allMatch(type::isInstance);
  }

  private static Class<?> typeOf(Object value) {
    return value instanceof Enum<?> constant ? constant.getDeclaringClass()
        : value == null ? Void.class : value.getClass();
  }
}
