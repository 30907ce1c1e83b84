package io.synod.typed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;

/**
 * The collections and maps that decoding creates, each with the classes that behave like it.
 * Snapshots contain the positions of the constants, so new ones come last.
 */
@SuppressWarnings("ImmutableEnumChecker") // the factories have no state, and the list is immutable
enum Container {
  LIST("List", ArrayList::new, ArrayList.class, Arrays.asList().getClass()),
  LINKED_LIST("List", LinkedList::new, LinkedList.class),
  VECTOR("List", Vector::new, Vector.class),
  STACK("List", Stack::new, Stack.class),
  COPIED_LIST("List", CopyOnWriteArrayList::new, CopyOnWriteArrayList.class),
  DEQUE("Deque", ArrayDeque::new, ArrayDeque.class),
  CONCURRENT_DEQUE("Deque", ConcurrentLinkedDeque::new, ConcurrentLinkedDeque.class,
      ConcurrentLinkedQueue.class),
  /** Adding the elements in the order of its iterator makes the same heap again. */
  PRIORITY_QUEUE("PriorityQueue", PriorityQueue::new, PriorityQueue.class),
  SET("Set", LinkedHashSet::new, LinkedHashSet.class),
  HASH_SET("Set", HashSet::new, HashSet.class),
  COPIED_SET("Set", CopyOnWriteArraySet::new, CopyOnWriteArraySet.class),
  CONCURRENT_SET("Set", ConcurrentHashMap::newKeySet, ConcurrentHashMap.KeySetView.class),
  SORTED_SET("SortedSet", TreeSet::new, TreeSet.class),
  CONCURRENT_SORTED_SET("SortedSet", ConcurrentSkipListSet::new, ConcurrentSkipListSet.class),
  MAP("Map", LinkedHashMap::new, LinkedHashMap.class),
  HASH_MAP("Map", HashMap::new, HashMap.class),
  CONCURRENT_MAP("Map", ConcurrentHashMap::new, ConcurrentHashMap.class),
  SORTED_MAP("SortedMap", TreeMap::new, TreeMap.class, EnumMap.class),
  CONCURRENT_SORTED_MAP("SortedMap", ConcurrentSkipListMap::new, ConcurrentSkipListMap.class),
  ACCESS_MAP("Map in the order of access", () -> new LinkedHashMap<>(16, 0.75f, true)),
  UNORDERED_SET("Set", Unordered.Elements::new),
  UNORDERED_MAP("Map", Unordered.Entries::new);

  private static final ClassValue<Optional<Container>> BY_CLASS = new ClassValue<>() {
    @Override
    protected Optional<Container> computeValue(Class<?> type) {
      return EnumSet.class.isAssignableFrom(type) ? Optional.of(SORTED_SET)
          : Arrays.stream(values()).filter(kind -> kind.classes.contains(type)).findFirst();
    }
  };

  private final String behaviour;
  private final Supplier<Object> factory;
  private final List<Class<?>> classes;

  Container(String behaviour, Supplier<Object> factory, Class<?>... classes) {
    this.behaviour = behaviour;
    this.factory = factory;
    this.classes = List.of(classes);
  }

  /** Layouts contain this name. */
  String behaviour() {
    return behaviour;
  }

  /** Whether code that does not depend on the order of a hash table can use that one instead. */
  boolean behavesLike(Container other) {
    return behaviour.equals(other.behaviour) || this == LINKED_LIST && other == DEQUE;
  }

  Object create() {
    return factory.get();
  }

  /** One that is sorted by that comparator, and fits wherever this kind could have had one. */
  Object create(Comparator<?> order) {
    return switch (this) {
      case PRIORITY_QUEUE -> new PriorityQueue<>(order);
      case CONCURRENT_SORTED_SET -> new ConcurrentSkipListSet<>(order);
      case CONCURRENT_SORTED_MAP -> new ConcurrentSkipListMap<>(order);
      case MAP, SORTED_MAP -> new TreeMap<>(order);
      default -> new TreeSet<>(order);
    };
  }

  /** The container that behaves like this modifiable collection or map; empty if none does. */
  static Optional<Container> of(Object value) {
    if (value instanceof ConcurrentHashMap.KeySetView<?, ?> keys && keys.getMappedValue() == null) {
      return Optional.empty(); // a view of a map, unlike the result of newKeySet()
    }
    Optional<Container> kind = BY_CLASS.get(value.getClass());
    return kind.orElse(null) == MAP && hasAccessOrder((LinkedHashMap<?, ?>) value)
        ? Optional.of(ACCESS_MAP) : kind;
  }

  /** The container that answers like this immutable collection or map in such a field. */
  static Container ofImmutable(Object value, Container declared) {
    if (value instanceof Map<?, ?>) {
      return value instanceof SortedMap<?, ?> ? SORTED_MAP : MAP;
    } else if (value instanceof Set<?>) {
      return value instanceof SortedSet<?> ? SORTED_SET : SET;
    }
    return declared;
  }

  /** No method says it, so this tries it, and leaves the map as it was. */
  @SuppressWarnings("unchecked") // only the copy gets other keys
  private static boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
    Map<Object, Object> tried = (Map<Object, Object>) (map.size() < 2 ? map.clone() : map);
    while (tried.size() < 2) {
      tried.put(new Object(), "");
    }
    Object first = tried.keySet().iterator().next();
    tried.get(first);
    if (tried.keySet().iterator().next() == first) {
      return false;
    }
    new ArrayList<>(tried.keySet()).subList(0, tried.size() - 1).forEach(tried::get);
    return true;
  }
}
