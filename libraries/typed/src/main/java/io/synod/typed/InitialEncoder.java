package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies an initial state. It sorts the results of {@code Set.of} and {@code Map.of}. */
final class InitialEncoder extends Encoder {
  private final Kryo kryo;

  private InitialEncoder(Kryo kryo) {
    super(kryo);
    this.kryo = kryo;
  }

  /** A state whose collections can be changed, and what a snapshot of it needs. */
  record Copy(ReplicatedState state, Repertoire needs) {}

  static Copy copy(Types<?> types, ReplicatedState state) {
    return types.use(codec -> {
      InitialEncoder out = new InitialEncoder(codec.forState());
      byte[] bytes = Codec.encode(state, out);
      return new Copy(codec.decode(ReplicatedState.class, bytes, 1, Repertoire.FULL),
          out.used() == Repertoire.BASIC ? Repertoire.BASIC : Repertoire.FULL);
    });
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    super.elements(Wrappers.hasRandomOrder(elements) ? sorted(elements, element) : elements,
        element);
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    if (Wrappers.hasRandomOrder(map)) {
      Map<Object, Object> ordered = new LinkedHashMap<>();
      sorted(map.keySet(), key).forEach(one -> ordered.put(one, map.get(one)));
      super.entries(ordered, key, value);
    } else {
      super.entries(map, key, value);
    }
  }

  /** By their bytes, because not all values have a natural order. */
  private List<?> sorted(Collection<?> values, ValueCodec codec) {
    return values.stream().map(value -> {
      Encoder out = new CanonicalEncoder(kryo);
      codec.write(out, value);
      return Map.entry(out.toBytes(), value);
    }).sorted(Map.Entry.comparingByKey(Arrays::compare)).map(Map.Entry::getValue).toList();
  }
}
