package io.synod.runtime.node;

import io.synod.api.replication.StateMachine;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a decorator that inherits a default method of {@link StateMachine}, although a machine in
 * one of its fields needs the call. The inner machine cannot be used in its place, because the
 * decorator may change the bytes of commands. Loop thread only.
 */
final class HiddenMethods {
  private final String method;
  private final Predicate<StateMachine> needsCall;
  private final Set<StateMachine> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private HiddenMethods(String method, Predicate<StateMachine> needsCall) {
    this.method = method;
    this.needsCall = needsCall;
  }

  /** Says which class hides that method, and what to do. */
  static Optional<String> find(
      StateMachine outermost, String method, Predicate<StateMachine> needsCall) {
    return new HiddenMethods(method, needsCall).below(outermost);
  }

  private Optional<String> below(StateMachine outer) {
    if (!seen.add(outer)) {
      return Optional.empty();
    }
    return machinesIn(outer).flatMap(inner -> inherits(outer) && needsCall.test(inner)
        ? Stream.of(outer.getClass().getName() + " hides " + method + "() of its "
            + inner.getClass().getName() + ". Let it extend ForwardingStateMachine, or override"
            + " that method")
        : below(inner).stream()).findFirst();
  }

  private boolean inherits(StateMachine machine) {
    return Stream.of(machine.getClass().getMethods())
        .anyMatch(one -> one.getName().equals(method)
            && one.getDeclaringClass() == StateMachine.class);
  }

  private static Stream<StateMachine> machinesIn(StateMachine outer) {
    List<Object> values = new ArrayList<>();
    try {
      for (Class<?> type = outer.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
            values.add(field.get(outer));
          }
        }
      }
    } catch (IllegalAccessException | LinkageError | SecurityException e) {
      return Stream.empty(); // a field may have the type of a library that is not installed
    }
    return values.stream()
        .map(value -> value instanceof AtomicReference<?> held ? held.get() : value)
        .map(value -> value instanceof Optional<?> held ? held.orElse(null) : value)
        .filter(StateMachine.class::isInstance).map(StateMachine.class::cast);
  }
}
