package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Inspection;
import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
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
import java.util.Queue;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.collections.CollectionsKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of the table restores a collection that no operation can tell from the saved one. */
class ContainerTest {
  private static final Types<Shelf> TYPES = Types.of(1, Shelf.class).add(2, Box.class)
      .add(3, Code.class).add(4, Touch.class);
  private static final List<Code> ENUMS = List.of(Code.values());
  private static final List<Integer> SIZES = List.of(0, 1, 2, 3, 13, 70, 300);

  private static final List<Sample> SAMPLES = List.of(
      of("`ArrayList`", ArrayList::new), of("`LinkedList`", LinkedList::new),
      of("`Vector`", Vector::new), of("`Stack`", all -> filled(new Stack<>(), all)),
      of("`CopyOnWriteArrayList`", CopyOnWriteArrayList::new),
      of("`Arrays.asList`", all -> Arrays.asList(all.toArray())),
      of("`ArrayDeque`", ArrayDeque::new), of("`PriorityQueue`", PriorityQueue::new),
      of("`ConcurrentLinkedDeque`", ConcurrentLinkedDeque::new),
      of("`ConcurrentLinkedQueue`", ConcurrentLinkedQueue::new),
      of("`LinkedHashSet`", LinkedHashSet::new), of("`HashSet`", HashSet::new),
      of("`HashSet`", all -> filled(new HashSet<>(500), all)),
      of("`TreeSet`", TreeSet::new), ofEnums("`EnumSet`", ContainerTest::enumSet),
      of("`CopyOnWriteArraySet`", CopyOnWriteArraySet::new),
      of("`ConcurrentSkipListSet`", ConcurrentSkipListSet::new),
      of("`newKeySet`", all -> filled(ConcurrentHashMap.newKeySet(), all)),
      of("`LinkedHashMap`", all -> map(new LinkedHashMap<>(), all)),
      of("`LinkedHashMap`", all -> map(new LinkedHashMap<>(4, 1, true), all)),
      of("`HashMap`", all -> map(new HashMap<>(), all)),
      of("`HashMap`", all -> map(new HashMap<>(0), all)),
      of("`HashMap`", all -> map(new HashMap<>(16), all)),
      of("`HashMap`", all -> map(new HashMap<>(500), all)),
      of("`HashMap`", all -> emptied(map(new HashMap<>(), all))),
      of("`TreeMap`", all -> map(new TreeMap<>(Collections.reverseOrder()), all)),
      ofEnums("`EnumMap`", all -> map(enumMap(), all)),
      of("`ConcurrentHashMap`", all -> map(new ConcurrentHashMap<>(), all)),
      of("`ConcurrentSkipListMap`", all -> map(new ConcurrentSkipListMap<>(), all)),
      of("", all -> filled(new Unordered.Elements(), all)),
      of("", all -> map(new Unordered.Entries(), all)),

      of("`List.of`", List::copyOf),
      of("`List.of`", all -> List.copyOf(all).subList(0, all.size())),
      of("`Set.of`", Set::copyOf), of("`Map.of`", all -> Map.copyOf(map(new HashMap<>(), all))),
      of("`toList` of a stream", all -> all.stream().toList()),
      of("`emptyList`", all -> Collections.emptyList()),
      of("`emptySet`", all -> Collections.emptySet()),
      of("`emptyMap`", all -> Collections.emptyMap()),
      of("`singletonList`", all -> Collections.singletonList(null)),
      of("`singleton`", all -> Collections.singleton("a1")),
      of("`singletonMap`", all -> Collections.singletonMap("a1", null)),
      of("`nCopies`", all -> Collections.nCopies(all.size(), "a1")),
      of("the plain lists, sets and maps of Guava and Kotlin", ContainerTest::ofKotlin),
      of("", all -> ReadOnly.ofLibrary(new LinkedHashSet<>(all))),
      of("", all -> ReadOnly.ofLibrary(map(new LinkedHashMap<>(), all))),

      of("`unmodifiable…`", all -> Collections.unmodifiableList(new LinkedList<>(all))),
      of("`unmodifiable…`", all -> Collections.unmodifiableList(List.copyOf(all))),
      of("`unmodifiable…`", all -> Collections.unmodifiableCollection(new TreeSet<>(all))),
      of("`unmodifiable…`", all -> Collections.unmodifiableSet(Set.copyOf(all))),
      of("`unmodifiable…`", all -> Collections.unmodifiableNavigableSet(new TreeSet<>(all))),
      of("`unmodifiable…`", all -> Collections.unmodifiableSortedMap(map(new TreeMap<>(), all))),
      of("`synchronized…`", all -> Collections.synchronizedMap(map(new HashMap<>(99), all))),
      of("`synchronized…`",
          all -> Collections.synchronizedList(Collections.unmodifiableList(all))),
      ofEnums("`synchronized…`", all -> Collections.synchronizedSet(enumSet(all))),
      of("`checked…`", all -> Collections.checkedList(all, Object.class)));

  /** Has more constants than fit into one word. */
  enum Code {
    A, B, C, D, E, F, G, H, I, J, K, L, M, N, O, P, Q, R, S, T, U, V, W, X, Y, Z, AA, AB, AC, AD,
    AE, AF, AG, AH, AI, AJ, AK, AL, AM, AN, AO, AP, AQ, AR, AS, AT, AU, AV, AW, AX, AY, AZ, BA, BB,
    BC, BD, BE, BF, BG, BH, BI, BJ, BK, BL, BM
  }

  record Shelf(List<Object> things) {}

  record Box(Object content) {}

  record Touch() implements Command<Shelf, Void> {
    @Override
    public Void apply(Shelf shelf, Context context) {
      return null;
    }
  }

  /** {@code name} is that of the manual. */
  private record Sample(String name, boolean hasEnums, Function<List<Object>, Object> factory) {
    Object element(Random random) {
      return hasEnums ? ENUMS.get(random.nextInt(ENUMS.size()))
          : Integer.toHexString(random.nextInt(400) * 0x9E3779B9); // spreads the hashes
    }

    Object draw(Random random, int size) {
      return factory.apply(new ArrayList<>(
          Stream.generate(() -> element(random)).limit(size).toList()));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Sample of(String name, Function<List<Object>, Object> factory) {
    return new Sample(name, false, factory);
  }

  private static Sample ofEnums(String name, Function<List<Object>, Object> factory) {
    return new Sample(name, true, factory);
  }

  private static <C extends Collection<Object>> C filled(C collection, List<Object> all) {
    all.forEach(collection::add);
    return collection;
  }

  private static <M extends Map<Object, Object>> M map(M map, List<Object> all) {
    all.forEach(key -> map.put(key, key));
    return map;
  }

  private static Object emptied(Map<Object, Object> map) {
    map.clear();
    return map;
  }

  @SuppressWarnings("unchecked") // the sample draws only these
  private static Set<Object> enumSet(List<Object> all) {
    return filled((Set<Object>) (Set<?>) EnumSet.noneOf(Code.class), all);
  }

  @SuppressWarnings("unchecked") // as above
  private static Map<Object, Object> enumMap() {
    return (Map<Object, Object>) (Map<?, ?>) new EnumMap<>(Code.class);
  }

  private static Object ofKotlin(List<Object> all) {
    return CollectionsKt.build(filled(CollectionsKt.createListBuilder(), all));
  }

  static Stream<Sample> samples() {
    return SAMPLES.stream();
  }

  private static Container rowOf(Sample sample) {
    Object drawn = sample.draw(new Random(0), 3);
    return Replica.codecsOf(TYPES).use(codec -> new ExactEncoder(codec.forState(), 1).stored(
        Container.of(drawn, codec.forState().codecs.accessOrders).orElseThrow(), drawn,
        Container.LIST));
  }

  @Test
  void eachRowHasASample() {
    assertThat(samples().map(ContainerTest::rowOf)).contains(Container.values());
  }

  @Test
  void theManualHasTheTable() throws IOException {
    String manual = Files.readString(Path.of("../../docs/values.md"));
    for (Container.Access access : Container.Access.values()) {
      assertThat(manual).contains(samples()
          .filter(sample -> !sample.name.isEmpty() && rowOf(sample).access() == access)
          .map(Sample::name).distinct().collect(Collectors.joining(", ", "| ", " |")));
    }
  }

  private static Replica<Shelf> replica() {
    return new Replica<>(TYPES, new Shelf(List.of())).inFormat(Feature.EXACT_SNAPSHOTS.level());
  }

  /** The collection, the same one in a record, and a view of it. */
  private static List<Object> share(Object container) {
    return List.of(container, new Box(container), container instanceof Map<?, ?> map
        ? Collections.unmodifiableMap(map) : new Box(new Box(container)));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void theRestoredCollectionBehavesLikeTheSavedOne(Sample sample) throws IOException {
    for (int seed = 0; seed < 3 * SIZES.size(); seed++) {
      Replica<Shelf> saved = replica();
      saved.client().submit(new Touch());
      List<Object> things = saved.state().things;
      things.addAll(share(sample.draw(new Random(seed), SIZES.get(seed % SIZES.size()))));
      Replica<Shelf> restored = replica();
      restored.restore(saved.snapshot());
      restored.restore(restored.snapshot());

      assertThat(comparable(restored)).isEqualTo(comparable(saved));
      assertThat(trace(sample, restored.state().things, seed)).as("seed %s", seed)
          .isEqualTo(trace(sample, things, seed));
    }
  }

  /** What the simulator compares. */
  private static byte[] comparable(Replica<Shelf> replica) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Inspection.comparing(replica.machine()::snapshot).writeTo(out);
    return out.toByteArray();
  }

  private static List<String> trace(Sample sample, List<Object> things, int seed) {
    Random random = new Random(seed);
    Object container = things.get(0);
    List<String> trace = new ArrayList<>();
    for (int step = 0; step < 60; step++) {
      Object argument = random.nextInt(5) == 0 ? null : sample.element(random);
      List<Supplier<Object>> all = container instanceof Map<?, ?> map
          ? operations(map, argument, sample.element(random))
          : operations((Collection<?>) container, argument);
      try {
        trace.add(String.valueOf(all.get(random.nextInt(all.size())).get()));
      } catch (RuntimeException e) {
        trace.add(e.getClass().getSimpleName());
      }
      trace.add(things.toString());
    }
    return trace;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // each may fail, at both in the same way
  private static List<Supplier<Object>> operations(Collection<?> drawn, Object argument) {
    Collection<Object> all = (Collection<Object>) drawn;
    return List.of(() -> all.add(argument), () -> all.add(argument), () -> all.remove(argument),
        () -> all.contains(argument), () -> all.addAll(Collections.singleton(argument)),
        () -> all.removeIf(one -> String.valueOf(one).endsWith("7")),
        () -> ((Queue<?>) all).poll(), () -> ((Deque<?>) all).pollLast(),
        () -> ((List<Object>) all).indexOf(argument), () -> ((List<Object>) all).set(0, argument),
        () -> ((NavigableSet<Object>) all).higher(argument),
        () -> filled(EnumSet.copyOf((Collection) all), Collections.singletonList(argument)),
        () -> new TreeSet<>((SortedSet<?>) all), () -> new PriorityQueue<>(all),
        () -> new ArrayList<>(all), () -> new ArrayDeque<>(all));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // as above
  private static List<Supplier<Object>> operations(Map<?, ?> drawn, Object key, Object other) {
    Map<Object, Object> map = (Map<Object, Object>) drawn;
    return List.of(() -> map.put(key, other), () -> map.put(other, key), () -> map.get(key),
        () -> map.containsKey(key), () -> map.containsValue(key), () -> map.remove(key),
        () -> map.merge(key, other, (before, given) -> given), () -> {
          map.putAll(map(new LinkedHashMap<>(), Arrays.asList(other, key)));
          return map;
        }, () -> ((NavigableMap<Object, Object>) map).higherKey(key),
        () -> new EnumMap((Map) map), () -> new TreeMap<>((SortedMap<?, ?>) map),
        () -> new LinkedHashMap<>(map));
  }
}
