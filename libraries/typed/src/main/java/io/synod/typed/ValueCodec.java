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
    String name, BiConsumer<Encoder, Object> writer, Function<Decoder, ?> reader,
    Supplier<Object> empty, boolean isComposed) {
  ValueCodec(String name, BiConsumer<Encoder, Object> writer, Function<Decoder, ?> reader,
      Supplier<Object> empty) {
    this(name, writer, reader, empty, true);
  }

  /** For a value that consists of no others. {@code empty} may be null. */
  static <T> ValueCodec scalar(
      Class<T> type, T empty, BiConsumer<Encoder, T> writer, Function<Decoder, T> reader) {
    return new ValueCodec(type.getSimpleName(),
        (out, value) -> writer.accept(out, type.cast(value)),
        reader, empty == null ? null : () -> empty, false);
  }

  /** The same after a byte that says whether there is a value. */
  ValueCodec orNull() {
    return new ValueCodec(name, (out, value) -> {
      out.writeBoolean(value != null);
      if (value != null) {
        write(out, value);
      }
    }, in -> in.readBoolean() ? read(in) : null, empty, isComposed);
  }

  void write(Encoder out, Object value) {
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
