package io.synod.typed.codec;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Objects that take the places of the postponed collections when the outline of a {@link Draft} is
 * read. They can be used if each constructor keeps them, and calls none of their methods. They do
 * not fit into a field that has a class, such as {@code TreeMap}. For one thread.
 */
final class StandIns {
  private static final List<Class<?>> INTERFACES = List.of(Collection.class, List.class,
      Queue.class, Deque.class, Set.class, NavigableSet.class, Map.class, NavigableMap.class);

  /** Marks one whose collection {@linkplain Container#hasChosenOrder has a chosen order}. */
  interface Ordered {}

  private enum Phase { CLOSED, OPEN, TOUCHED }

  private final Set<Postponed> unread = Collections.newSetFromMap(new IdentityHashMap<>());
  private Phase phase = Phase.CLOSED;

  /** Has the interfaces of that empty collection or map. */
  Object of(Object empty, Postponed content) {
    unread.add(content);
    Stream<Class<?>> mark = Container.ofClass(empty).filter(Container::hasChosenOrder).stream()
        .map(any -> Ordered.class);
    return Proxy.newProxyInstance(StandIns.class.getClassLoader(),
        Stream.concat(INTERFACES.stream().filter(type -> type.isInstance(empty)), mark)
            .toArray(Class<?>[]::new),
        (proxy, method, arguments) -> {
          unread.remove(content);
          return switch (phase == Phase.OPEN ? method.getName() : "") { // what encoders call
            case "comparator" -> method.invoke(empty);
            case "size" -> content.count();
            case "isEmpty" -> content.isEmpty();
            case "iterator" -> content.iterator();
            case "entrySet" -> new Pairs(content).entrySet();
            case "forEach" -> InvocationHandler.invokeDefault(proxy, method, arguments);
            default -> {
              phase = Phase.TOUCHED;
              throw new UnsupportedOperationException();
            }
          };
        });
  }

  /** From now on an encoder can go through their content, unless one has been touched. */
  void open() {
    phase = areTouched() ? Phase.TOUCHED : Phase.OPEN;
  }

  /** False also if a constructor has dropped one, perhaps because of its class. */
  boolean areAllEncoded() {
    return phase == Phase.OPEN && unread.isEmpty();
  }

  /** Whether one has refused a call. Code of the application may have caught the exception. */
  boolean areTouched() {
    return phase == Phase.TOUCHED;
  }
}
