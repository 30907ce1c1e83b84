package io.synod.typed.codec;

import io.synod.typed.Table;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows the values that cannot change, so that another thread may encode them. */
final class Immutables {
  /** Protobuf may be shaded, so only the ends of the names count. */
  private static final List<String> OF_PROTOBUF =
      List.of("com.google.protobuf.AbstractMessageLite", "com.google.protobuf.ByteString");

  private final List<Class<?>> changeable;
  private final ClassValue<Boolean> byClass = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return isImmutable(type, new HashSet<>());
    }
  };

  /** {@code own} are the classes of {@code Types.addValue}. */
  Immutables(Set<Class<?>> own) {
    changeable = own.stream().filter(type -> !hasFixedFields(type, new HashSet<>())).toList();
  }

  private static boolean hasFixedFields(Class<?> type, Set<Class<?>> seen) {
    return type == null || !seen.add(type) || isProtobuf(type)
        || hasFixedFields(type.getSuperclass(), seen) && Stream.of(type.getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .allMatch(one -> Modifier.isFinal(one.getModifiers()) && isFixed(one.getType(), seen));
  }

  private static boolean isFixed(Class<?> type, Set<Class<?>> seen) {
    return type == String.class || type == BigDecimal.class || type.isEnum() || isProtobuf(type)
        || JdkValues.UNNUMBERED.containsKey(type)
        || Modifier.isFinal(type.getModifiers()) && !type.isArray() && hasFixedFields(type, seen);
  }

  private static boolean isProtobuf(Class<?> type) {
    return type != null && (OF_PROTOBUF.stream().anyMatch(type.getName()::endsWith)
        || isProtobuf(type.getSuperclass()));
  }

  /** {@code codec} is that of the declared type, which may spare a look at the value. */
  Predicate<Object> of(ValueCodec codec) {
    boolean varies = codec.isComposed() || codec.name().equals(byte[].class.getSimpleName());
    return varies ? this::isImmutable : Objects::nonNull;
  }

  boolean isImmutable(Object value) {
    return value instanceof Optional<?> optional ? optional.isEmpty() || isImmutable(optional.get())
        : value != null && byClass.get(value.getClass());
  }

  /** For a type that has a codec. */
  private boolean isImmutable(Type type, Set<Class<?>> seen) {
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
        && !Collection.class.isAssignableFrom(raw) && !Map.class.isAssignableFrom(raw)
        && changeable.stream().noneMatch(raw::isAssignableFrom);
  }
}
