package io.synod.commands.node;

import io.synod.api.host.GroupId;
import io.synod.api.replication.StateMachine;
import io.synod.commands.cli.CommandFailedException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the state machines that {@code --machine} names. Nothing need be public, because an
 * application is not written with its rescue in mind.
 *
 * @param name a class, or {@code class#method}
 */
record NamedMachine(String name, ClassLoader loader) {
  private static final Set<String> INJECTING =
      Set.of("Autowired", "Inject", "PostConstruct", "Resource", "Value");

  StateMachine create(Optional<GroupId> group) {
    try {
      if (machineOf(named(), group) instanceof StateMachine machine) {
        return machine;
      }
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      throw refusal(e, "Give the full name of the class, and the application's jars with --jar");
    } catch (NoSuchMethodException e) {
      throw refusal(e, "Name a class whose constructor has no parameters, or a method without any"
          + " as CLASS#METHOD. If there is none, write one, and add it with a further --jar");
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw refusal(e, "It must work while the application does not run");
    }
    throw CommandFailedException.usage("--machine " + name + " is no StateMachine, and supplies"
        + " none" + (group.isEmpty() ? " for a single node" : "")
        + ". Name the method that makes it as CLASS#METHOD");
  }

  private CommandFailedException refusal(Throwable failure, String advice) {
    return CommandFailedException.usage("--machine " + name + " cannot be created ("
        + Objects.requireNonNullElse(failure.getCause(), failure) + "). " + advice, failure);
  }

  private Object named() throws ReflectiveOperationException {
    String[] parts = name.split("#", 2);
    Class<?> type = Class.forName(parts[0], true, loader);
    if (parts.length == 1) {
      return instanceOf(type);
    }
    Method method = type.getDeclaredMethod(parts[1]);
    method.setAccessible(true);
    return method.invoke(Modifier.isStatic(method.getModifiers()) ? null : instanceOf(type));
  }

  private static Object instanceOf(Class<?> type) throws ReflectiveOperationException {
    requireNoInjection(type);
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }

  /** With a field left at zero, the machine would silently compute another state. */
  private static void requireNoInjection(Class<?> type) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      Stream.<AccessibleObject>concat(
              Stream.of(each.getDeclaredFields()), Stream.of(each.getDeclaredMethods()))
          .filter(member -> Stream.of(member.getAnnotations())
              .anyMatch(mark -> INJECTING.contains(mark.annotationType().getSimpleName())))
          .findFirst().ifPresent(member -> {
            throw new IllegalStateException("only a container sets up " + member);
          });
    }
  }

  @SuppressWarnings("unchecked") // another function fails with a ClassCastException
  private static Object machineOf(Object made, Optional<GroupId> group)
      throws ReflectiveOperationException {
    if (made == null || made instanceof StateMachine) {
      return made;
    } else if (made instanceof Function<?, ?> && group.isPresent()) {
      return ((Function<GroupId, ?>) made).apply(group.get());
    } else if (made instanceof Supplier<?> supplier) {
      return supplier.get();
    }
    // Spring's GroupMachines, whose type the command line does not have.
    for (Method method : made.getClass().getMethods()) {
      if (group.isPresent() && method.getName().equals("create")
          && List.of(method.getParameterTypes()).equals(List.of(GroupId.class))) {
        method.setAccessible(true);
        return method.invoke(made, group.get());
      }
    }
    return made;
  }
}
