package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Registers types with their numbers; refuses to use one number for two types. */
final class TypeRegistry {
  private final Kryo kryo;

  TypeRegistry(Kryo kryo) {
    this.kryo = kryo;
  }

  <T> void add(
      int id, Class<T> type, BiConsumer<WireOutput, T> writer, Function<WireInput, T> reader) {
    if (kryo.getRegistration(id) != null) {
      throw new IllegalStateException(
          type + " has the number of " + kryo.getRegistration(id).getType());
    }
    kryo.register(type, new FunctionSerializer<>(writer, reader), id);
  }
}
