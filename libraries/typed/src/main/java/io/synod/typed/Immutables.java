package io.synod.typed;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows the values that cannot change, so that another thread may encode them. */
final class Immutables {
  private static final ClassValue<Boolean> BY_CLASS = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return isImmutable(type, new HashSet<>());
    }
  };

  private Immutables() {}

  /** {@code codec} is that of the declared type, which may spare a look at the value. */
  static Predicate<Object> of(ValueCodec codec) {
    boolean varies = codec.isComposed() || codec.name().equals(byte[].class.getSimpleName());
    return varies ? Immutables::isImmutable : Objects::nonNull;
  }

  static boolean isImmutable(Object value) {
    return value instanceof Optional<?> optional ? optional.isEmpty() || isImmutable(optional.get())
        : value != null && BY_CLASS.get(value.getClass());
  }

  /** For a type that has a codec. */
  private static boolean isImmutable(Type type, Set<Class<?>> seen) {
    Class<?> raw = ValueCodecs.raw(type);
    if (raw == Optional.class) {
      return isImmutable(ValueCodecs.argument(type, 0), seen);
    } else if (raw.isRecord()) {
      return !seen.add(raw) || Stream.of(raw.getRecordComponents())
          .allMatch(field -> isImmutable(field.getGenericType(), seen));
    } else if (raw.isInterface()) {
      return raw.isSealed()
          && Stream.of(raw.getPermittedSubclasses()).allMatch(one -> isImmutable(one, seen));
    }
    return raw != Object.class && !raw.isArray() && raw != Table.class
        && !Collection.class.isAssignableFrom(raw) && !Map.class.isAssignableFrom(raw);
  }
}
