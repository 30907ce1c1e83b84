package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import io.synod.api.message.Labeled;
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

  /** Writes a message inside another one. */
  void writeInner(WireOutput out, Object inner) {
    kryo.writeClassAndObject(out, inner);
  }

  /** Reads it. It is no label and not of the {@code outer} kind, so no bytes exhaust the stack. */
  <T> T readInner(WireInput in, Class<T> family, Class<?> outer) {
    Registration announced = kryo.readClass(in);
    Class<?> type = announced == null ? Void.class : announced.getType();
    if (!family.isAssignableFrom(type) || outer.isAssignableFrom(type) || type == Labeled.class) {
      throw new KryoException("a " + type.getSimpleName() + " in a " + outer.getSimpleName());
    }
    return family.cast(kryo.readObject(in, type, announced.getSerializer()));
  }
}
