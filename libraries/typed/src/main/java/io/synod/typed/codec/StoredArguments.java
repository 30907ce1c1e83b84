package io.synod.typed.codec;

import io.synod.typed.Table;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells which type arguments stand for values that are written. The others only help the compiler,
 * like the {@code T} of {@code record Key<T>(String name)}, so they may be any type.
 */
final class StoredArguments {
  /** The type parameters of records and interfaces that some field has a value of. */
  private final Set<Type> stored = new HashSet<>();

  /** A class in {@code ownValues} is written by the application, whatever fields it has. */
  StoredArguments(Collection<Class<?>> numbered, Set<Class<?>> ownValues) {
    int before;
    do { // a record may pass its parameter on to any other, also in a circle
      before = stored.size();
      numbered.stream().filter(type -> !ownValues.contains(type)).forEach(this::findIn);
    } while (stored.size() > before);
  }

  /** Those arguments of a type that its values can hold; none if it has no arguments. */
  Stream<Type> of(Type type) {
    if (!(type instanceof ParameterizedType generic)) {
      return Stream.empty();
    }
    Class<?> raw = ValueCodecs.raw(generic);
    boolean all = raw == Optional.class || raw == Table.class || ValueCodecs.isContainer(raw);
    Type[] arguments = generic.getActualTypeArguments();
    return IntStream.range(0, arguments.length)
        .filter(i -> all || stored.contains(raw.getTypeParameters()[i]))
        .mapToObj(i -> arguments[i]);
  }

  private void findIn(Class<?> type) {
    if (type.isRecord() && type.getTypeParameters().length > 0) {
      Stream.of(type.getRecordComponents())
          .forEach(field -> stored.addAll(variablesIn(field.getGenericType())));
      passToInterfaces(type);
    }
  }

  /** A field with the type of an interface holds what the records of that interface hold. */
  private void passToInterfaces(Class<?> type) {
    for (Type parent : type.getGenericInterfaces()) {
      Class<?> raw = ValueCodecs.raw(parent);
      for (int i = 0; i < raw.getTypeParameters().length; i++) {
        if (variablesIn(ValueCodecs.argument(parent, i)).stream().anyMatch(stored::contains)) {
          stored.add(raw.getTypeParameters()[i]);
        }
      }
      passToInterfaces(raw);
    }
  }

  /** The type variables that a value of this type can be, or can hold. */
  private Set<Type> variablesIn(Type type) {
    Set<Type> found = new HashSet<>();
    collect(type, found);
    return found;
  }

  private void collect(Type type, Set<Type> found) {
    if (type instanceof WildcardType wildcard) {
      collect(wildcard.getUpperBounds()[0], found);
    } else if (type instanceof TypeVariable<?> variable && found.add(variable)) {
      Stream.of(variable.getBounds()).forEach(bound -> collect(bound, found));
    } else {
      of(type).forEach(argument -> collect(argument, found));
    }
  }
}
