package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes and reads the values of one declared type.
 *
 * @param name the type in a layout: equal for types that are read alike. It has the
 *     numbers of the possible records and enums in braces
 * @param empty creates the value of a field that older bytes do not contain; null if the type has
 *     no such value
 * @param nature what its values are
 */
record ValueCodec(
    String name, BiConsumer<Encoder, Object> writer, Function<Decoder, ?> reader,
    Supplier<Object> empty, Nature nature) {
  /** What a snapshot must know of a value. */
  enum Nature {
    /** A primitive in its box, or an array of bytes. */
    PLAIN,
    /** Any other immutable object without parts. Many places of a state may refer to one. */
    SHAREABLE,
    /** It can consist of other values. */
    COMPOSED
  }

  ValueCodec(String name, BiConsumer<Encoder, Object> writer, Function<Decoder, ?> reader,
      Supplier<Object> empty) {
    this(name, writer, reader, empty, Nature.COMPOSED);
  }

  /** For a value that consists of no others. {@code empty} may be null. */
  static <T> ValueCodec scalar(
      Class<T> type, T empty, BiConsumer<Encoder, T> writer, Function<Decoder, T> reader) {
    return new ValueCodec(type.getSimpleName(),
        (out, value) -> writer.accept(out, type.cast(value)),
        reader, empty == null ? null : () -> empty,
        isBox(type) || type.isArray() ? Nature.PLAIN : Nature.SHAREABLE);
  }

  static boolean isBox(Class<?> type) {
    return type == Integer.class || type == Long.class || type == Double.class
        || type == Boolean.class || type == Float.class || type == Short.class
        || type == Byte.class || type == Character.class;
  }

  boolean isComposed() {
    return nature == Nature.COMPOSED;
  }

  /** The same after a byte that says whether there is a value. */
  ValueCodec orNull() {
    return new ValueCodec(name, (out, value) -> {
      out.writeBoolean(value != null);
      if (value != null) {
        write(out, value);
      }
    }, in -> in.readBoolean() ? read(in) : null, empty, isComposed() ? nature : Nature.PLAIN);
  }

  /** For Kryo, which writes the number of the type first. */
  Serializer<Object> serializer() {
    return new Serializer<>(false, true) {
      @Override
      public void write(Kryo kryo, Output output, Object value) {
        ValueCodec.this.write((Encoder) output, value);
      }

      @Override
      public Object read(Kryo kryo, Input input, Class<?> type) {
        return ValueCodec.this.read((Decoder) input);
      }
    };
  }

  void write(Encoder out, Object value) {
    if (nature == Nature.SHAREABLE) {
      out.shareable(value, this);
    } else {
      writer.accept(out, value);
    }
  }

  Object read(Decoder in) {
    return nature == Nature.SHAREABLE ? in.shareable(this) : reader.apply(in);
  }
}
