package io.synod.typed.generated;

import io.synod.typed.generated.Application.Backwards;
import io.synod.typed.generated.Application.ByText;
import io.synod.typed.generated.Application.Colour;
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
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Random;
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
import java.util.stream.Stream;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;

/**
 * Draws the collections, maps and wrappers of docs/values.md. It fills hash tables one by one,
 * because the capacity of a copy differs between JDKs.
 */
record Containers(Random random, List<Trait> traits, Generator parts) {
  private static final List<Colour> COLOURS = List.of(Colour.BLUE, Colour.RED, Colour.GREEN);

  /** Format 1 restores these as they are. */
  Object plain(int size, Supplier<Object> value) {
    return switch (random.nextInt(6)) {
      case 0 -> filled(new ArrayList<>(), size, value);
      case 1 -> filled(new ArrayDeque<>(), size, value);
      case 2 -> filled(new LinkedHashSet<>(), size, parts::key);
      case 3 -> filled(new TreeSet<>(), size, parts.scalars()::text);
      case 4 -> filled(new LinkedHashMap<>(), size, parts::key, value);
      default -> filled(new TreeMap<>(), size, parts.scalars()::number, value);
    };
  }

  Object any(int size, Supplier<Object> value) {
    return switch (random.nextInt(9)) {
      case 0 -> list(size, orNull(value));
      case 1 -> withoutNulls(size, value);
      case 2 -> set(size);
      case 3 -> map(size, orNull(value));
      case 4 -> sorted(size, value);
      case 5 -> ofEnum(size, value);
      case 6 -> small(orNull(value));
      case 7 -> inOrderOfJvm(size);
      default -> plain(size, value);
    };
  }

  private Supplier<Object> orNull(Supplier<Object> value) {
    boolean hasNulls = traits.contains(Trait.ORDINARY_VALUES) && random.nextInt(3) == 0;
    return () -> hasNulls && random.nextInt(3) == 0 ? null : value.get();
  }

  /** One of so many cases, or the next, a builder of Kotlin, which snapshots take from level 5. */
  private int orBuilder(int cases) {
    return random.nextInt(traits.contains(Trait.ORDINARY_VALUES) ? cases + 1 : cases);
  }

  private Object list(int size, Supplier<Object> value) {
    List<Object> all = filled(new ArrayList<>(), size, value);
    return switch (orBuilder(7)) {
      case 0 -> new LinkedList<>(all);
      case 1 -> new Vector<>(all);
      case 2 -> filled(new Stack<>(), size, all.iterator()::next);
      case 3 -> new CopyOnWriteArrayList<>(all);
      case 4 -> Arrays.asList(all.toArray());
      case 5 -> all.stream().toList();
      case 6 -> all;
      default -> CollectionsKt.build(
          filled(CollectionsKt.createListBuilder(), size, all.iterator()::next));
    };
  }

  private Object withoutNulls(int size, Supplier<Object> value) {
    List<Object> all = filled(new ArrayList<>(), size, value);
    return switch (random.nextInt(6)) {
      case 0 -> new ConcurrentLinkedDeque<>(all);
      case 1 -> new ConcurrentLinkedQueue<>(all);
      case 2 -> List.copyOf(all).subList(0, size);
      case 3 -> filled(new ConcurrentHashMap<>(), size, parts::key, all.iterator()::next);
      default -> List.copyOf(all);
    };
  }

  private Object set(int size) {
    return switch (orBuilder(6)) {
      case 0 -> filled(new HashSet<>(), size, orNull(parts::key));
      case 1 -> filled(new HashSet<>(random.nextInt(600)), size, parts::key);
      case 2 -> shrunk(filled(new HashSet<>(), size + 40, parts::key), size);
      case 3 -> filled(new CopyOnWriteArraySet<>(), size, parts::key);
      case 4 -> shrunk(filled(ConcurrentHashMap.newKeySet(), 2 * size, parts::key), size);
      case 5 -> filled(new LinkedHashSet<>(), size, orNull(parts::key));
      default -> SetsKt.build(filled(SetsKt.createSetBuilder(), size, parts::key));
    };
  }

  private Object map(int size, Supplier<Object> value) {
    return switch (orBuilder(6)) {
      case 0 -> filled(new HashMap<>(), size, orNull(parts::key), value);
      case 1 -> filled(new HashMap<>(random.nextInt(600)), size, parts::key, value);
      case 2 -> {
        Map<Object, Object> map = filled(new HashMap<>(), size + 40, parts::key, parts::key);
        shrunk(map.keySet(), size);
        yield map;
      }
      case 3 -> filled(new HashMap<>(4, 2), size, parts::key, value);
      case 4 -> filled(new LinkedHashMap<>(4, 1, true), size, parts::key, value);
      case 5 -> filled(new LinkedHashMap<>(), size, orNull(parts::key), value);
      default -> MapsKt.build(filled(MapsKt.createMapBuilder(), size, parts::key, value));
    };
  }

  private Object sorted(int size, Supplier<Object> value) {
    Comparator<? super String> order = !traits.contains(Trait.ORDINARY_VALUES) ? null
        : parts.scalars().oneOf(Arrays.<Comparator<? super String>>asList(null,
            Comparator.<String>naturalOrder(), Comparator.<String>reverseOrder(),
            String.CASE_INSENSITIVE_ORDER, String.CASE_INSENSITIVE_ORDER.reversed(),
            ByText.ASCENDING, new Backwards(-1)));
    Supplier<String> key = parts.scalars()::text;
    return switch (random.nextInt(5)) {
      case 0 -> filled(new TreeSet<String>(order), size, key);
      case 1 -> filled(new ConcurrentSkipListSet<String>(order), size, key);
      case 2 -> filled(new PriorityQueue<String>(order), size, key);
      case 3 -> filled(new TreeMap<String, Object>(order), size, key, value);
      default -> filled(new ConcurrentSkipListMap<String, Object>(order), size, key, value);
    };
  }

  private Object ofEnum(int size, Supplier<Object> value) {
    Supplier<Colour> key = () -> parts.scalars().oneOf(COLOURS);
    return random.nextBoolean() ? filled(EnumSet.noneOf(Colour.class), size % 4, key)
        : filled(new EnumMap<>(Colour.class), size % 4, key, value);
  }

  private Object small(Supplier<Object> value) {
    Object one = value.get();
    Object key = parts.key();
    return parts.scalars().oneOf(List.of(Collections.emptyList(), Collections.emptySet(),
        Collections.emptyMap(), Collections.singletonList(one), Collections.singleton(key),
        Collections.singletonMap(key, one), Collections.nCopies(random.nextInt(4), one), Set.of(),
        Set.of(key), Map.of(), Map.of(key, key), CollectionsKt.emptyList(), SetsKt.emptySet(),
        MapsKt.emptyMap()));
  }

  /** The elements are never shared, so another order only moves their bytes. */
  private Object inOrderOfJvm(int size) {
    Supplier<Object> number = parts.scalars()::number;
    if (traits.contains(Trait.IDENTITY_HASHES) && random.nextInt(3) == 0) {
      return random.nextBoolean() ? filled(new HashSet<>(), 3, COLOURS.iterator()::next)
          : filled(new HashMap<>(), 3, COLOURS.iterator()::next, number);
    }
    int count = traits.contains(Trait.RANDOM_ORDERS) ? size : Math.min(size, 1);
    return random.nextBoolean() ? Set.copyOf(filled(new HashSet<>(), count, number))
        : Map.copyOf(filled(new HashMap<>(), count, number, number));
  }

  @SuppressWarnings("unchecked") // the wrappers take elements of any class
  Object wrapped(Object inner) {
    List<Object> all = new ArrayList<>();
    if (inner instanceof NavigableSet<?> set) {
      all.addAll(List.of(
          Collections.unmodifiableNavigableSet(set), Collections.synchronizedNavigableSet(set)));
    } else if (inner instanceof NavigableMap<?, ?> map) {
      all.addAll(List.of(
          Collections.unmodifiableNavigableMap(map), Collections.synchronizedNavigableMap(map)));
    }
    if (inner instanceof SortedSet<?> set) {
      all.addAll(
          List.of(Collections.unmodifiableSortedSet(set), Collections.synchronizedSortedSet(set)));
    } else if (inner instanceof SortedMap<?, ?> map) {
      all.addAll(
          List.of(Collections.unmodifiableSortedMap(map), Collections.synchronizedSortedMap(map)));
    }
    if (inner instanceof Map<?, ?> map) {
      all.addAll(List.of(Collections.unmodifiableMap(map), Collections.synchronizedMap(map),
          Collections.checkedMap((Map<Object, Object>) map, Object.class, Object.class)));
    } else if (inner instanceof Set<?> set) {
      all.addAll(List.of(Collections.unmodifiableSet(set), Collections.synchronizedSet(set),
          Collections.checkedSet((Set<Object>) set, Object.class)));
    } else if (inner instanceof List<?> list) {
      all.addAll(List.of(Collections.unmodifiableList(list), Collections.synchronizedList(list),
          Collections.checkedList((List<Object>) list, Object.class)));
    } else {
      all.addAll(List.of(Collections.unmodifiableCollection((Collection<?>) inner),
          Collections.synchronizedCollection((Collection<?>) inner)));
    }
    return parts.scalars().oneOf(all);
  }

  private static Set<Object> shrunk(Set<Object> set, int size) {
    List.copyOf(set).stream().skip(size).forEach(set::remove);
    return set;
  }

  private static <E, C extends Collection<E>> C filled(C all, int size, Supplier<E> element) {
    Stream.generate(element).limit(size).forEachOrdered(all::add);
    return all;
  }

  private static <K, M extends Map<K, Object>> M filled(
      M map, int size, Supplier<K> key, Supplier<Object> value) {
    for (int i = 0; i < size; i++) {
      map.put(key.get(), value.get());
    }
    return map;
  }
}
