package io.synod.typed.codec;

import io.synod.typed.codec.Container.Access;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What snapshots rely on, although the JDK does not promise it, each with a probe. */
enum JdkAssumption {
  CLASS_NAMES("the private classes of collections have the names of JDK 17"),
  WRAPPERS("the serialized form of a wrapper of Collections shows what it wraps"),
  EMPTY_ENUM_MAP("the serialized form of an empty EnumMap names its enum"),
  LOAD_FACTOR("the serialized form of a HashMap or HashSet has its load factor and capacity"),
  BUCKETS("a hash table shows its buckets by its spliterator, and fills them as in JDK 17"),
  RANGES("the spliterator of a sorted set tells whether it is a range"),
  ACCESS_ORDER("the clone of a LinkedHashMap has the order of access if the map has it"),
  HEAP_ORDER("a PriorityQueue that is filled in the order of its iterator keeps that order"),
  NULL_IN_LIST("List.copyOf copies a list that takes null");

  /** The assumptions that do not hold in this JVM. */
  static final List<JdkAssumption> BROKEN = failing(JdkAssumption::holds);

  private final String claim;

  JdkAssumption(String claim) {
    this.claim = claim;
  }

  static List<JdkAssumption> failing(Predicate<JdkAssumption> probe) {
    return Stream.of(values()).filter(one -> {
      try {
        return !probe.test(one);
      } catch (RuntimeException | LinkageError e) {
        return true;
      }
    }).toList();
  }

  String failure() {
    return "Synod assumes that " + claim + ", but JDK " + Runtime.version() + " differs. Snapshots"
        + " that depend on this fail: run the node with JDK 17 or 25, or upgrade Synod";
  }

  /** Whether a snapshot of that collection or map depends on this assumption. */
  boolean concerns(Object value) {
    Container row = Container.ofClass(value).orElse(Container.OF_LIBRARY);
    return switch (this) {
      case CLASS_NAMES -> row == Container.OF_LIBRARY && value.getClass().getClassLoader() == null;
      case WRAPPERS -> Wrappers.isWrapper(value);
      case EMPTY_ENUM_MAP -> value instanceof EnumMap<?, ?> map && map.isEmpty();
      case LOAD_FACTOR -> row == Container.HASH_MAP || row == Container.HASH_SET;
      case BUCKETS -> row.isHashTable();
      case RANGES -> value instanceof SortedSet<?>;
      case ACCESS_ORDER -> row == Container.MAP;
      case HEAP_ORDER -> row == Container.PRIORITY_QUEUE;
      case NULL_IN_LIST -> row == Container.LIST_OF;
    };
  }

  boolean holds() {
    SerialForm serial = new SerialForm();
    List<Integer> some = List.of(5, 3, 9, 1, 7);
    return switch (this) {
      case CLASS_NAMES -> Stream.of(some, List.of(1), some.subList(0, 3), Set.of(1), Map.of(1, 1),
          Set.copyOf(some), Map.of(1, 1, 2, 2), Arrays.asList(1), EnumSet.noneOf(Access.class),
          Collections.emptyList(), Collections.singleton(1), Collections.nCopies(2, 1))
          .noneMatch(this::concerns);
      case WRAPPERS -> opens(new TreeSet<>(some), Container.SORTED_SET, serial)
          && opens(Set.copyOf(some), Container.SET_OF, serial)
          && opens(EnumSet.noneOf(Access.class), Container.ENUM_SET, serial);
      case EMPTY_ENUM_MAP -> serial.enumOf(new EnumMap<>(Access.class)) == Access.class;
      case LOAD_FACTOR -> Stream.of(new HashMap<>(64, 2), new HashSet<>(64, 2))
          .map(serial::sizingOf).allMatch(new SerialForm.Sizing(2, 64)::equals);
      case BUCKETS -> keepsOrder(Container.HASH_MAP, serial)
          && keepsOrder(Container.CONCURRENT_MAP, serial);
      case RANGES -> Stream.<SortedSet<Integer>>of(new TreeSet<>(), new ConcurrentSkipListSet<>())
          .allMatch(set -> !Views.isRange(set) && Views.isRange(set.headSet(1)));
      case ACCESS_ORDER -> AccessOrders.isShownByClone(new LinkedHashMap<>(1, 1, true))
          && !AccessOrders.isShownByClone(new LinkedHashMap<>());
      case HEAP_ORDER -> heapOf(heapOf(some)).equals(heapOf(some));
      case NULL_IN_LIST -> ExactEncoder.takesNull(some.stream().toList());
    };
  }

  private static boolean opens(Set<?> set, Container row, SerialForm serial) {
    Wrappers.Opened opened = new Wrappers(serial).open(Collections.synchronizedSet(set));
    return opened.row() == Container.SYNCHRONIZED
        && Container.ofClass(opened.inner()).equals(Optional.of(row));
  }

  /** Rebuilds a table that has shrunk from 64 buckets, and has two keys in its first one. */
  @SuppressWarnings("unchecked") // it is new and empty
  private static boolean keepsOrder(Container row, SerialForm serial) {
    Map<Object, Object> table = (Map<Object, Object>) row.create();
    IntStream.range(0, 30).forEach(key -> table.put(key, ""));
    table.keySet().retainAll(List.of(0, 7));
    List.of(64, 33, 18).forEach(key -> table.put(key, ""));
    int bits = new HashTables(serial).unusualBits(table, "", warning -> {}).orElse(0);
    return bits == 6 && List.copyOf(table.keySet())
        .equals(List.copyOf(HashTables.map(row, bits, new LinkedHashMap<>(table)).keySet()));
  }

  /** Some of the elements are equal for its comparator. */
  private static List<Integer> heapOf(List<Integer> elements) {
    Queue<Integer> queue = new PriorityQueue<>((one, other) -> one / 4 - other / 4);
    queue.addAll(elements);
    return List.copyOf(queue);
  }
}
