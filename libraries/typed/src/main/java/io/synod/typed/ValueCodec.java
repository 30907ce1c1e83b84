package io.synod.typed;

import java.util.Collection;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes and reads the values of one declared type.
 *
 * @param name the type in a {@link Layout}: equal for types that are read alike. It has the
 *     numbers of the possible records and enums in braces
 * @param empty creates the value of a field that older bytes do not contain; null if the type has
 *     no such value
 * @param isComposed whether a value can consist of other values
 */
record ValueCodec(
    String name, BiConsumer<Encoder, Object> writer, Function<Decoder, Object> reader,
    Supplier<Object> empty, boolean isComposed) {
  ValueCodec(String name, BiConsumer<Encoder, Object> writer, Function<Decoder, Object> reader,
      Supplier<Object> empty) {
    this(name, writer, reader, empty, true);
  }

  void write(Encoder out, Object value) {
    if (value == null) {
      throw new IllegalArgumentException("a collection contains null");
    }
    writer.accept(out, value);
  }

  Object read(Decoder in) {
    return reader.apply(in);
  }

  boolean isEmpty(Object value) {
    if (value instanceof Collection<?> collection) {
      return collection.isEmpty();
    } else if (value instanceof Map<?, ?> map) {
      return map.isEmpty();
    } else if (value instanceof Table<?, ?> table) {
      return table.inHeap().isEmpty();
    }
    return value instanceof byte[] bytes ? bytes.length == 0 : empty.get().equals(value);
  }
}
