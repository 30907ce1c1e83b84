package io.synod.runtime.node.io;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.replication.machine.MachineRunner.Hook;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares each decorator with the state machines in its fields. A default method does nothing, so
 * a decorator that inherits one switches off what the inner machine does there. The inner machine
 * cannot be used in its place, because the decorator may change the bytes of commands.
 */
public final class HiddenMethods {
  /** Of holders between two machines, such as a lambda that has captured a reference. */
  private static final int MAX_HOLDERS = 3;
  private static final List<Method> OPTIONAL = Stream.of(DiskStateMachine.class.getMethods())
      .filter(Method::isDefault)
      .filter(method -> method.getReturnType() != StateMachine.Extras.class) // none is needed
      .sorted(Comparator.comparing(Method::getName)).toList();

  private final Set<StateMachine> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Hiding> found = new ArrayList<>();
  private final List<Class<?>> innermost = new ArrayList<>();

  private record Hiding(StateMachine outer, StateMachine inner, List<String> methods) {
    boolean hidesDisk() {
      return inner instanceof DiskStateMachine && !(outer instanceof DiskStateMachine);
    }

    String text(List<String> named) {
      return outer.getClass().getName() + " hides " + Stream.concat(
              named.stream().map(name -> name + "()"),
              Stream.of("the interface DiskStateMachine").filter(any -> hidesDisk()))
          .collect(Collectors.joining(", ")) + " of its " + inner.getClass().getName()
          + ". Let it extend ForwardingStateMachine" + (inner instanceof DiskStateMachine
              ? ", implement DiskStateMachine, and forward all its methods"
              : ", or override each method");
    }
  }

  /** On the loop of the node, or before that runs. */
  public HiddenMethods(StateMachine outermost) {
    usedBy(outermost);
  }

  /** The optional methods in which that machine does something. */
  private Set<Method> usedBy(StateMachine machine) {
    seen.add(machine);
    final int known = seen.size();
    Set<Method> inside = new HashSet<>();
    for (StateMachine inner : fieldsOf(machine).flatMap(one -> machinesIn(one, 0)).toList()) {
      if (!seen.contains(inner)) {
        Set<Method> needed = usedBy(inner);
        inside.addAll(needed);
        Hiding hiding = new Hiding(machine, inner, OPTIONAL.stream().filter(needed::contains)
            .filter(one -> ownerOf(one, machine).equals(Optional.of(one.getDeclaringClass())))
            .map(Method::getName).toList());
        if (hiding.hidesDisk() || !hiding.methods().isEmpty()) {
          found.add(hiding);
        }
      }
    }
    if (seen.size() == known) {
      innermost.add(machine.getClass());
    }
    return OPTIONAL.stream().filter(method -> ownerOf(method, machine)
        .filter(owner -> owner == ForwardingStateMachine.class ? inside.contains(method)
            : owner != method.getDeclaringClass()).isPresent()).collect(Collectors.toSet());
  }

  /** Without what differs from run to run in the name of a generated class. */
  private static String nameOf(Class<?> type) {
    if (Proxy.isProxyClass(type)) {
      return Proxy.class.getName();
    }
    return type.getName().replaceFirst("\\$\\$.*|/.*", "");
  }

  /** The one machine with an {@code admit} of its own, if all others only forward that. */
  public Optional<StateMachine> soleAdmitter() {
    Method admit =
        OPTIONAL.stream().filter(one -> one.getName().equals("admit")).findAny().orElseThrow();
    List<StateMachine> own = seen.stream().filter(
        one -> !ownerOf(admit, one).equals(Optional.of(ForwardingStateMachine.class))).toList();
    return own.size() == 1 ? Optional.of(own.get(0)) : Optional.empty();
  }

  /** Those for which that machine does not simply inherit the default. */
  public static Set<Hook> overriddenBy(StateMachine machine) {
    Set<String> names = OPTIONAL.stream()
        .filter(method -> !ownerOf(method, machine).equals(Optional.of(StateMachine.class)))
        .map(Method::getName).collect(Collectors.toSet());
    Set<Hook> hooks = EnumSet.allOf(Hook.class);
    hooks.removeIf(hook -> Collections.disjoint(names, hook.methods()));
    return hooks;
  }

  /** The type whose code runs; empty if the machine lacks that method. */
  private static Optional<Class<?>> ownerOf(Method method, StateMachine machine) {
    try {
      return Optional.of(machine.getClass()
          .getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass());
    } catch (NoSuchMethodException | LinkageError e) {
      return Optional.empty();
    }
  }

  private static Stream<StateMachine> machinesIn(Object value, int holders) {
    if (value instanceof StateMachine machine) {
      return Stream.of(machine);
    }
    return value == null || holders == MAX_HOLDERS ? Stream.empty()
        : heldBy(value).flatMap(held -> machinesIn(held, holders + 1));
  }

  /** Larger collections are the application's data, and those of other classes run its code. */
  private static Stream<?> heldBy(Object holder) {
    if (holder instanceof AtomicReference<?> reference) {
      return Stream.ofNullable(reference.get());
    } else if (holder instanceof Optional<?> optional) {
      return optional.stream();
    } else if (holder instanceof StateMachine[] array) {
      return Arrays.stream(array);
    } else if (holder instanceof List<?> list && list.getClass().getClassLoader() == null) {
      return list.size() == 1 ? Arrays.stream(list.toArray()) : Stream.empty();
    }
    return holder.getClass().isSynthetic() ? fieldsOf(holder) : Stream.empty();
  }

  private static Stream<Object> fieldsOf(Object object) {
    List<Object> values = new ArrayList<>();
    try {
      for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
            values.add(field.get(object));
          }
        }
      }
    } catch (IllegalAccessException | LinkageError | SecurityException e) {
      return Stream.empty(); // a field may have the type of a library that is not installed
    }
    return values.stream();
  }

  /** The outermost machine and all inside of it, in any order. */
  public List<StateMachine> all() {
    return List.copyOf(seen);
  }

  /** The classes inside all decorators, with commas between them. */
  public String innermost() {
    return innermost.stream().map(HiddenMethods::nameOf).distinct().sorted()
        .collect(Collectors.joining(","));
  }

  /** The classes that {@link #innermost} names. */
  public List<Class<?>> innermostClasses() {
    return List.copyOf(innermost);
  }

  /** Says which class hides what, and what to do. */
  public Optional<String> warning() {
    return found.stream().findFirst().map(first -> first.text(first.methods()));
  }

  /** The same for one method, if the inner machine needs that call now. */
  public Optional<String> of(String method, Predicate<StateMachine> needsCall) {
    return found.stream()
        .filter(one -> one.methods().contains(method) && needsCall.test(one.inner())).findFirst()
        .map(one -> one.text(List.of(method)));
  }

  /** The same if nobody gives a machine its directory. A decorator may have done that itself. */
  public Optional<String> refusal() {
    return found.stream()
        .filter(one -> one.hidesDisk() && isClosed((DiskStateMachine) one.inner())).findFirst()
        .map(one -> one.text(List.of()));
  }

  /** No other method may be called at any time, and changes nothing. */
  private static boolean isClosed(DiskStateMachine machine) {
    try {
      machine.reclaimSpace(0, false);
      return false;
    } catch (IOException | RuntimeException e) {
      return true;
    }
  }
}
