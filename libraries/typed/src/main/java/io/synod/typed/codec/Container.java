package io.synod.typed.codec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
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
import java.util.function.UnaryOperator;

/**
 * The table of the collections and maps that a state may have: their exact classes, and what
 * restores each. Snapshots contain the positions of the rows, so new ones come last. The table in
 * docs/values.md is checked against this one.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state, and the list is immutable
enum Container {
  LIST("List", ArrayList::new, "ArrayList"),
  LINKED_LIST("List", LinkedList::new, "LinkedList"),
  VECTOR("List", Vector::new, "Vector"),
  STACK("List", Stack::new, "Stack"),
  COPIED_LIST("List", CopyOnWriteArrayList::new, "concurrent.CopyOnWriteArrayList"),
  DEQUE("Deque", ArrayDeque::new, "ArrayDeque"),
  CONCURRENT_DEQUE("Deque", ConcurrentLinkedDeque::new, "concurrent.ConcurrentLinkedDeque"),
  /** Adding the elements in the order of its iterator makes the same heap again. */
  PRIORITY_QUEUE("PriorityQueue", PriorityQueue::new, "PriorityQueue"),
  SET("Set", LinkedHashSet::new, "LinkedHashSet"),
  HASH_SET("Set", HashSet::new, "HashSet"),
  COPIED_SET("Set", CopyOnWriteArraySet::new, "concurrent.CopyOnWriteArraySet"),
  CONCURRENT_SET("Set", ConcurrentHashMap::newKeySet, "concurrent.ConcurrentHashMap$KeySetView"),
  SORTED_SET("SortedSet", TreeSet::new, "TreeSet"),
  CONCURRENT_SORTED_SET("SortedSet", ConcurrentSkipListSet::new,
      "concurrent.ConcurrentSkipListSet"),
  MAP("Map", LinkedHashMap::new, "LinkedHashMap"),
  HASH_MAP("Map", HashMap::new, "HashMap"),
  CONCURRENT_MAP("Map", ConcurrentHashMap::new, "concurrent.ConcurrentHashMap"),
  SORTED_MAP("SortedMap", TreeMap::new, "TreeMap"),
  CONCURRENT_SORTED_MAP("SortedMap", ConcurrentSkipListMap::new,
      "concurrent.ConcurrentSkipListMap"),
  /** It has the class of {@link #MAP}: see {@link AccessOrders}. */
  ACCESS_MAP("Map in the order of access", () -> new LinkedHashMap<>(16, 0.75f, true)),
  UNORDERED_SET("Set", Unordered.Elements::new, "/io.synod.typed.codec.Unordered$Elements"),
  UNORDERED_MAP("Map", Unordered.Entries::new, "/io.synod.typed.codec.Unordered$Entries"),

  // Only format 4 has the following rows.
  FIXED_SIZE_LIST(LIST, Access.MODIFIABLE, read -> Arrays.asList(array(read)), "Arrays$ArrayList"),
  CONCURRENT_QUEUE(CONCURRENT_DEQUE, Access.MODIFIABLE,
      read -> new ConcurrentLinkedQueue<>((Collection<?>) read),
      "concurrent.ConcurrentLinkedQueue"),
  /** These two need the type of their keys: see {@link #ofEnum}. */
  ENUM_SET(SORTED_SET, Access.MODIFIABLE, null, "RegularEnumSet", "JumboEnumSet"),
  ENUM_MAP(SORTED_MAP, Access.MODIFIABLE, null, "EnumMap"),
  LIST_OF(LIST, Access.READ_ONLY, read -> List.of(array(read)), "ImmutableCollections$List12",
      "ImmutableCollections$ListN", "ImmutableCollections$SubList"),
  /** It has the classes of {@link #LIST_OF}, but takes null. */
  TO_LIST(LIST, Access.READ_ONLY, read -> ((List<?>) read).stream().toList()),
  SET_OF(UNORDERED_SET, Access.READ_ONLY, read -> ReadOnly.setOf((Collection<?>) read),
      "ImmutableCollections$Set12", "ImmutableCollections$SetN",
      "/io.synod.typed.codec.ReadOnly$Elements"),
  MAP_OF(UNORDERED_MAP, Access.READ_ONLY, read -> ReadOnly.mapOf((Map<?, ?>) read),
      "ImmutableCollections$Map1", "ImmutableCollections$MapN",
      "/io.synod.typed.codec.ReadOnly$Entries"),
  EMPTY_LIST(LIST, Access.READ_ONLY, read -> Collections.emptyList(), "Collections$EmptyList"),
  EMPTY_SET(SET, Access.READ_ONLY, read -> Collections.emptySet(), "Collections$EmptySet"),
  EMPTY_MAP(MAP, Access.READ_ONLY, read -> Collections.emptyMap(), "Collections$EmptyMap"),
  SINGLETON_LIST(LIST, Access.READ_ONLY, read -> Collections.singletonList(array(read)[0]),
      "Collections$SingletonList"),
  SINGLETON_SET(SET, Access.READ_ONLY, read -> Collections.singleton(array(read)[0]),
      "Collections$SingletonSet"),
  SINGLETON_MAP(MAP, Access.READ_ONLY, Container::singletonMap, "Collections$SingletonMap"),
  COPIES(LIST, Access.READ_ONLY, Container::copies, "Collections$CopiesList"),
  /** The next three stand before what they wrap: see {@link Wrappers}. */
  UNMODIFIABLE(LIST, Access.WRAPPER, null, "Collections$Unmodifiable*"),
  SYNCHRONIZED(LIST, Access.WRAPPER, null, "Collections$Synchronized*"),
  /** It comes back without its check. */
  CHECKED(LIST, Access.WRAPPER, null, "Collections$Checked*"),
  /** The next two rows have these classes, too. */
  OF_LIBRARY(LIST, Access.READ_ONLY, ReadOnly::ofLibrary, "/com.google.common.collect.Immutable*",
      "/kotlin.collections.Empty*", "/kotlin.collections.builders.ListBuilder",
      "/kotlin.collections.builders.SetBuilder", "/kotlin.collections.builders.MapBuilder",
      "ImmutableCollections$*", "/io.synod.typed.codec.ReadOnly$*"),
  SET_OF_LIBRARY(SET, Access.READ_ONLY, ReadOnly::ofLibrary),
  MAP_OF_LIBRARY(MAP, Access.READ_ONLY, ReadOnly::ofLibrary);

  /** What a command can do with it. */
  enum Access { MODIFIABLE, READ_ONLY, WRAPPER }

  private static final ClassValue<Optional<Container>> BY_CLASS = new ClassValue<>() {
    @Override
    protected Optional<Container> computeValue(Class<?> type) {
      return Arrays.stream(values())
          .filter(row -> row.classes.stream().anyMatch(name -> matches(name, type))).findFirst();
    }
  };

  private final String behaviour;
  private final Supplier<Object> factory;
  private final Container nearest;
  private final Access access;
  private final UnaryOperator<Object> finish;
  /** In {@code java.util}, unless a slash precedes. A star stands for a family, with subclasses. */
  private final List<String> classes;

  /** A row that every format has. */
  Container(String behaviour, Supplier<Object> factory, String... classes) {
    this.behaviour = behaviour;
    this.factory = factory;
    this.nearest = this;
    this.access = name().startsWith("UNORDERED") ? Access.READ_ONLY : Access.MODIFIABLE;
    this.finish = UnaryOperator.identity();
    this.classes = List.of(classes);
  }

  /** A row that is read as {@code nearest}, and then gets its own class from {@code finish}. */
  Container(Container nearest, Access access, UnaryOperator<Object> finish, String... classes) {
    this.behaviour = nearest.behaviour;
    this.factory = nearest.factory;
    this.nearest = nearest;
    this.access = access;
    this.finish = finish;
    this.classes = List.of(classes);
  }

  private static boolean matches(String name, Class<?> type) {
    String whole = name.startsWith("/") ? name.substring(1) : "java.util." + name;
    if (!whole.endsWith("*")) {
      return type.getName().equals(whole);
    }
    return type.getName().startsWith(whole.substring(0, whole.length() - 1))
        || type.getSuperclass() != null && matches(name, type.getSuperclass());
  }

  private static Object[] array(Object collection) {
    return ((Collection<?>) collection).toArray();
  }

  private static Object singletonMap(Object read) {
    Map.Entry<?, ?> only = ((Map<?, ?>) read).entrySet().iterator().next();
    return Collections.singletonMap(only.getKey(), only.getValue());
  }

  private static Object copies(Object read) {
    List<?> all = (List<?>) read;
    return Collections.nCopies(all.size(), all.isEmpty() ? null : all.get(0));
  }

  /** An {@link EnumSet} or {@link EnumMap} of that enum, with the content of a set or map. */
  @SuppressWarnings({"unchecked", "rawtypes"}) // the enum is known only at runtime
  static Object ofEnum(Class type, Object content) {
    if (content instanceof Map entries) {
      EnumMap map = new EnumMap(type);
      map.putAll(entries);
      return map;
    }
    EnumSet set = EnumSet.noneOf(type);
    set.addAll((Collection) content);
    return set;
  }

  /** Layouts contain this name. */
  String behaviour() {
    return behaviour;
  }

  Access access() {
    return access;
  }

  /** What formats before 4 store for a modifiable one. */
  Container nearest() {
    return nearest;
  }

  /** Whether code that does not depend on the order of a hash table can use that one instead. */
  boolean behavesLike(Container other) {
    return behaviour.equals(other.behaviour) || this == LINKED_LIST && other == DEQUE;
  }

  /** Whether it is a set or map whose order comes from the commands. */
  boolean hasChosenOrder() {
    return this == SET || this == COPIED_SET || this == MAP || this == ACCESS_MAP
        || this == OF_LIBRARY;
  }

  /** Whether each JVM draws another order for it. */
  boolean hasRandomOrder() {
    return nearest == UNORDERED_SET || nearest == UNORDERED_MAP;
  }

  /** Whether an initial or imported state gets a modifiable copy in the order of insertion. */
  boolean isCopiedAtFirst() {
    return access != Access.MODIFIABLE || this == FIXED_SIZE_LIST || this == HASH_SET
        || this == HASH_MAP;
  }

  boolean isHashTable() {
    return this == HASH_SET || this == HASH_MAP || this == CONCURRENT_SET || this == CONCURRENT_MAP;
  }

  /** An empty one to fill. A hash table would need several times the heap of {@code Set.of}. */
  Object create() {
    return this == SET_OF ? new ArrayList<>()
        : this == MAP_OF ? new Pairs(new ArrayList<>()) : factory.get();
  }

  /** One that is sorted by that comparator, and fits wherever this kind could have had one. */
  Object create(Comparator<?> order) {
    return switch (nearest) {
      case PRIORITY_QUEUE -> new PriorityQueue<>(order);
      case CONCURRENT_SORTED_SET -> new ConcurrentSkipListSet<>(order);
      case CONCURRENT_SORTED_MAP -> new ConcurrentSkipListMap<>(order);
      case MAP, SORTED_MAP -> new TreeMap<>(order);
      default -> new TreeSet<>(order);
    };
  }

  /** Gives a filled result of {@link #create} the class of this row. */
  Object finish(Object filled) {
    return finish.apply(filled);
  }

  /** The row of that class; empty if the table has none. */
  static Optional<Container> ofClass(Object value) {
    return BY_CLASS.get(value.getClass());
  }

  /** The same, but tells the rows of {@code LinkedHashMap} apart. */
  static Optional<Container> of(Object value, AccessOrders orders) {
    if (value instanceof ConcurrentHashMap.KeySetView<?, ?> keys && keys.getMappedValue() == null) {
      return Optional.empty(); // a view of a map, unlike the result of newKeySet()
    }
    Optional<Container> row = ofClass(value);
    return row.orElse(null) == MAP && orders.hasAccessOrder((LinkedHashMap<?, ?>) value)
        ? Optional.of(ACCESS_MAP) : row;
  }

  /** The modifiable container that answers like this read-only one in such a field. */
  static Container ofReadOnly(Object value, Container declared) {
    if (value instanceof Map<?, ?>) {
      return value instanceof SortedMap<?, ?> ? SORTED_MAP : MAP;
    } else if (value instanceof Set<?>) {
      return value instanceof SortedSet<?> ? SORTED_SET : SET;
    }
    return declared;
  }
}
