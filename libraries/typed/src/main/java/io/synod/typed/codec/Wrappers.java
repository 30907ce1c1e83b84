package io.synod.typed.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Looks behind the wrappers of {@link Collections}, whose content another field may change, and
 * makes them again. For one thread.
 */
final class Wrappers {
  /** What serialization shows of {@code Set.of}, {@code Map.of} and {@code List.of}. */
  private static final String OF = "java.util.CollSer";
  private static final String OF_ENUM_SET = "java.util.EnumSet$SerializationProxy";

  /** Results may also have subclasses, and views of keys and values, which no state can. */
  private static final ClassValue<Boolean> HASHED = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return Stream.of("java.util.Hash", "java.util.concurrent.ConcurrentHashMap")
          .anyMatch(type.getName()::startsWith)
          || type.getSuperclass() != null && get(type.getSuperclass());
    }
  };

  private final SerialForm serial;

  Wrappers(SerialForm serial) {
    this.serial = serial;
  }

  /** The interface of a wrapper. The first that fits counts; snapshots contain the positions. */
  @SuppressWarnings({"ImmutableEnumChecker", "unchecked"}) // no state, and elements of any type
  enum Shape {
    NAVIGABLE_SET(NavigableSet.class, Collections::unmodifiableNavigableSet,
        Collections::synchronizedNavigableSet),
    SORTED_SET(
        SortedSet.class, Collections::unmodifiableSortedSet, Collections::synchronizedSortedSet),
    SET(Set.class, Collections::unmodifiableSet, Collections::synchronizedSet),
    LIST(List.class, Collections::unmodifiableList, Collections::synchronizedList),
    COLLECTION(
        Collection.class, Collections::unmodifiableCollection, Collections::synchronizedCollection),
    NAVIGABLE_MAP(NavigableMap.class, Collections::unmodifiableNavigableMap,
        Collections::synchronizedNavigableMap),
    SORTED_MAP(
        SortedMap.class, Collections::unmodifiableSortedMap, Collections::synchronizedSortedMap),
    MAP(Map.class, Collections::unmodifiableMap, Collections::synchronizedMap);

    private final Class<?> type;
    private final UnaryOperator<Object> unmodifiable;
    private final UnaryOperator<Object> synchronizing;

    <T> Shape(Class<T> type, UnaryOperator<T> unmodifiable, UnaryOperator<T> synchronizing) {
      this.type = type;
      this.unmodifiable = inner -> unmodifiable.apply(type.cast(inner));
      this.synchronizing = inner -> synchronizing.apply(type.cast(inner));
    }

    static Shape of(Object wrapper) {
      return Stream.of(values()).filter(one -> one.type.isInstance(wrapper)).findFirst()
          .orElseThrow();
    }

    Object wrap(Container row, Object inner) {
      return (row == Container.UNMODIFIABLE ? unmodifiable : synchronizing).apply(inner);
    }
  }

  /**
   * A collection of the table, and the one wrapper around it that does what all of them did.
   *
   * @param isCopy whether the real collection is hidden, and this one equals it
   * @param isChecked whether one of the wrappers checks the types of elements
   * @param loss a warning if the copy lacks an ability of the real collection
   */
  record Opened(
      Object inner, Container row, boolean isCopy, boolean isChecked, Optional<String> loss) {}

  static boolean isWrapper(Object value) {
    return Container.ofClass(value).filter(row -> row.access() == Container.Access.WRAPPER)
        .isPresent();
  }

  /** Whether each JVM draws another order for it. */
  boolean hasRandomOrder(Object container) {
    return isRandom(container, content(container));
  }

  /** What decides the order of a collection or map. That of a hash table counts as none. */
  enum Order { NONE, COMPARISON, OWN }

  Order orderOf(Object container) {
    Object content = content(container);
    if (isRandom(container, content) || HASHED.get(content.getClass())
        && !(content instanceof LinkedHashMap<?, ?> || content instanceof LinkedHashSet<?>)) {
      return Order.NONE;
    }
    return content instanceof SortedSet<?> || content instanceof SortedMap<?, ?>
        ? Order.COMPARISON : Order.OWN;
  }

  /** As {@link Container#hasChosenOrder}. */
  boolean hasChosenOrder(Object container) {
    Object content = content(container);
    return content instanceof StandIns.Ordered
        || Container.ofClass(content).filter(Container::hasChosenOrder).isPresent();
  }

  private static boolean isRandom(Object container, Object content) {
    return Container.ofClass(content).filter(Container::hasRandomOrder).isPresent()
        || content.getClass().getName().equals(OF)
            && (container instanceof Set<?> || container instanceof Map<?, ?>);
  }

  /** Spares the look behind a wrapper that promises an order. */
  private Object content(Object value) {
    return !isWrapper(value) || value instanceof List<?> || value instanceof SortedSet<?>
        || value instanceof SortedMap<?, ?> ? value : serial.behind(value).inner();
  }

  /** The collection or map behind all wrappers; any other value as it is. */
  Object unwrap(Object value) {
    if (!isWrapper(value)) {
      return value;
    }
    Object found = serial.behind(value).inner();
    return isReal(found) ? found : value;
  }

  /** Some collections show a stand-in: those that nobody can change, and EnumSet. */
  private static boolean isReal(Object found) {
    return found instanceof Iterable<?> || found instanceof Map<?, ?>;
  }

  Opened open(Object value) {
    SerialForm.Wrapped found = serial.behind(value);
    Container row = Collections.min(found.layers());
    boolean isChecked = found.layers().contains(Container.CHECKED);
    if (isReal(found.inner())) {
      return new Opened(found.inner(), row, false, isChecked, Optional.empty());
    }
    Class<?> standIn = found.inner().getClass();
    Object copy = switch (standIn.getName()) {
      case OF -> readOnlyCopy(value);
      case OF_ENUM_SET -> Container.ofEnum(serial.enumOf(value), value);
      default -> ofLibrary(value);
    };
    boolean isSorted = value instanceof SortedSet<?> || value instanceof SortedMap<?, ?>;
    return new Opened(copy, row, true, isChecked, row == Container.UNMODIFIABLE && isSorted
        ? Optional.empty() : ReadOnly.loss(value, standIn));
  }

  private static Object readOnlyCopy(Object value) {
    if (value instanceof Map<?, ?> map) {
      return ReadOnly.mapOf(map);
    }
    Collection<?> elements = (Collection<?>) value;
    return value instanceof Set<?> ? ReadOnly.setOf(elements)
        : takesNull(elements) ? elements.stream().toList() : List.copyOf(elements);
  }

  /** Slow if the answer is no. */
  static boolean takesNull(Collection<?> elements) {
    try {
      boolean unused = elements.contains(null);
      return true;
    } catch (NullPointerException e) {
      return false;
    }
  }

  /** A sorted one must keep its interface. */
  private static Object ofLibrary(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map instanceof SortedMap<?, ?> sorted
          ? new TreeMap<>(sorted) : ReadOnly.ofLibrary(new LinkedHashMap<>(map));
    } else if (value instanceof Set<?> set) {
      return set instanceof SortedSet<?> sorted
          ? new TreeSet<>(sorted) : ReadOnly.ofLibrary(new LinkedHashSet<>(set));
    }
    return ReadOnly.ofLibrary(new ArrayList<>((Collection<?>) value));
  }
}
