package io.synod.typed.codec;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;

/**
 * A field of a record.
 *
 * @param name with the name of the record, for messages
 * @param storage null if the module of the record hides it
 */
record RecordField(String name, Method accessor, Field storage, ValueCodec codec, int since) {
  /** Throws an {@link IllegalArgumentException} that names a field whose type is not possible. */
  static RecordField of(RecordComponent component, ValueCodecs codecs) {
    Class<?> type = component.getDeclaringRecord();
    String name = type.getSimpleName() + "." + component.getName();
    ValueCodec codec;
    Field storage;
    try {
      codec = codecs.ofField(component);
      storage = type.getDeclaredField(component.getName());
    } catch (IllegalArgumentException | NoSuchFieldException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
    int since = RecordSerializer.since(component);
    if (since > 1 && codec.empty() == null) {
      throw new IllegalArgumentException(name + " is new and would have no value in older records:"
          + (component.getType().isRecord() ? " use Types.addBlock for a building block, or" : "")
          + " make it an Optional");
    }
    component.getAccessor().setAccessible(true);
    return new RecordField(
        name, component.getAccessor(), storage.trySetAccessible() ? storage : null, codec, since);
  }

  /** The same in a record that has a null. */
  RecordField orNull() {
    return new RecordField(name, accessor, storage, codec.orNull(), since);
  }

  /** What the accessor returns. */
  Object answer(Object record) {
    try {
      return accessor.invoke(record);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalArgumentException("cannot read " + name, e);
    }
  }

  /** As {@link #stored}, but an accessor may put a default in the place of null. */
  Object held(Object record) {
    Object value = stored(record);
    return value == null ? answer(record) : value;
  }

  /** What the record holds; an accessor may return a copy of it. */
  Object stored(Object record) {
    try {
      return storage == null ? answer(record) : storage.get(record);
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException("cannot read " + name, e);
    }
  }
}
