package io.synod.testkit.simulator.replay;

import io.synod.api.Internal;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Inspection;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * How another JVM gets the user's state machine, without running the test. It calls a copy of the
 * supplier, so constructors and constants are computed there. Because the test has not run, it also
 * gets the system properties, and the static variables near the supplier and the machine.
 *
 * @param enums those that the user's code names
 */
record Recipe(byte[] supplier, List<Variable> variables, List<String> enums,
    Map<String, String> properties) implements Serializable {
  /** A static field that is not final. */
  record Variable(Class<?> owner, String name, byte[] value) implements Serializable {}

  static Recipe of(Supplier<? extends StateMachine> machines, JdkInternals jdk) throws IOException {
    ObjectCopier.Copy supplier = ObjectCopier.write(machines, jdk);
    StateMachine sample = machines.get();
    Set<Class<?>> roots = new LinkedHashSet<>(supplier.classes());
    roots.add(sample.getClass());
    Optional<Inspection<?>> typed = Inspection.of(sample);
    if (typed.isPresent()) {
      roots.addAll(ObjectCopier.write(typed.get().types(), jdk).classes());
    }
    Set<String> sources = new HashSet<>(List.of(sourceOf(machines.getClass())));
    roots.stream().filter(type -> !ObjectCopier.isOfJdk(type) && !isOfSynod(type))
        .forEach(type -> sources.add(sourceOf(type)));
    Predicate<Class<?>> own = type -> !type.isArray() && !ObjectCopier.isOfJdk(type)
        && sources.contains(sourceOf(type));

    List<Variable> variables = closure(roots, own, Recipe::relatives).stream()
        .filter(own.and(jdk::isInitialized)).flatMap(type -> Stream.of(type.getDeclaredFields()))
        .flatMap(field -> variable(field, jdk).stream()).toList();
    List<String> enums = closure(roots, own, type -> Stream.concat(jdk.namedBy(type).stream(),
        Stream.of(type.getDeclaredFields()).map(Field::getType))).stream()
        .filter(type -> type.isEnum() && (own.test(type) || !isOfSynod(type)))
        .filter(jdk::isInitialized).map(Class::getName).toList();
    Map<String, String> properties = new TreeMap<>();
    System.getProperties().stringPropertyNames()
        .forEach(name -> properties.put(name, System.getProperty(name, "")));
    return new Recipe(supplier.bytes(), variables, enums, properties);
  }

  private static boolean isOfSynod(Class<?> type) {
    return type.getPackage() != null && type.getPackage().isAnnotationPresent(Internal.class);
  }

  private static String sourceOf(Class<?> type) {
    return String.valueOf(type.getProtectionDomain().getCodeSource());
  }

  private static Stream<Class<?>> relatives(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getNestMembers()));
  }

  private static Set<Class<?>> closure(
      Set<Class<?>> roots, Predicate<Class<?>> follow, Function<Class<?>, Stream<Class<?>>> next) {
    Set<Class<?>> found = new LinkedHashSet<>(roots);
    Deque<Class<?>> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      Stream.<Class<?>>of(open.remove()).filter(follow).flatMap(next).filter(found::add)
          .forEach(open::add);
    }
    return found;
  }

  /** One that cannot be copied keeps its first value. The replay shows whether that matters. */
  private static Optional<Variable> variable(Field field, JdkInternals jdk) {
    if (!Modifier.isStatic(field.getModifiers()) || Modifier.isFinal(field.getModifiers())
        || field.isSynthetic()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ObjectCopier.write(jdk.read(field, null), jdk))
          .filter(ObjectCopier.Copy::isComplete)
          .map(copy -> new Variable(field.getDeclaringClass(), field.getName(), copy.bytes()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** In the other JVM: sets the variables, and returns the supplier. */
  Supplier<StateMachine> follow(JdkInternals jdk) throws IOException, ReflectiveOperationException {
    for (Variable variable : variables) {
      Field field = variable.owner().getDeclaredField(variable.name());
      field.setAccessible(true);
      field.set(null, ObjectCopier.read(variable.value(), jdk));
    }
    Supplier<?> copy = (Supplier<?>) ObjectCopier.read(supplier, jdk);
    return () -> (StateMachine) copy.get();
  }
}
