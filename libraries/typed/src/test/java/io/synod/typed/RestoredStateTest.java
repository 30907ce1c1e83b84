package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.replication.Outcome;
import io.synod.typed.codec.AllowedValues;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored state behaves like the one that was saved, or its snapshot is refused. */
class RestoredStateTest {
  private static final Types<Shelf> TYPES = Types.of(1, Shelf.class).add(2, Box.class)
      .add(3, ByLength.class).add(4, Draw.class).add(5, Put.class).add(6, Colour.class);

  private static final List<Supplier<Object>> KINDS = List.of(ArrayList::new, LinkedList::new,
      ArrayDeque::new, LinkedHashSet::new, TreeSet::new, PriorityQueue::new, LinkedHashMap::new,
      TreeMap::new, CopyOnWriteArrayList::new, () -> new LinkedHashMap<>(4, 1, true),
      HashMap::new, HashSet::new, ConcurrentHashMap::new, ConcurrentHashMap::newKeySet,
      () -> new HashMap<>(Map.of("a", "b")), Vector::new, Stack::new, CopyOnWriteArraySet::new,
      ConcurrentLinkedQueue::new, () -> Collections.synchronizedMap(new HashMap<>()),
      () -> new TreeSet<>(ByLength.SHORT_FIRST), () -> new PriorityQueue<>(ByLength.SHORT_FIRST),
      () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
      () -> new ConcurrentSkipListSet<>(Comparator.<String>reverseOrder()),
      () -> new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER.reversed()));

  enum Colour { RED, BLUE }

  enum ByLength implements Comparator<String> {
    SHORT_FIRST;

    @Override
    public int compare(String one, String other) {
      return Integer.compare(one.length(), other.length());
    }
  }

  record Box<T>(T content, String label) {
    @Override
    public String label() {
      return label == null ? "none" : label;
    }
  }

  record Palette(Box<EnumSet<Colour>> box) {}

  record Shelf(List<Box<Object>> boxes, Table<Integer, Box<String>> table) {}

  /** Makes a drawn change, and returns the whole state as text. */
  record Draw(long seed) implements Command<Shelf, String> {
    @Override
    public String apply(Shelf shelf, Context context) {
      Random random = new Random(seed);
      List<Box<Object>> boxes = shelf.boxes;
      if (boxes.isEmpty() || random.nextInt(6) == 0) {
        boxes.add(new Box<>(KINDS.get(random.nextInt(KINDS.size())).get(), null));
      }
      Object content = boxes.get(random.nextInt(boxes.size())).content;
      if (random.nextInt(20) == 0) {
        boxes.add(new Box<>(content, "shared"));
      }
      // Large collections take another way into a snapshot.
      for (int left = random.nextInt(40) == 0 ? 600 : 1; left > 0; left--) {
        change(content, random);
      }
      if (random.nextInt(10) == 0) {
        (content instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) content)
            .removeIf(one -> Objects.hashCode(one) % 8 != 0);
      }
      shelf.table.put(random.nextInt(3), new Box<>(null, Long.toString(seed)));
      return boxes.toString() + shelf.table.scan(3);
    }

    @SuppressWarnings("unchecked") // all hold strings
    private static void change(Object content, Random random) {
      String text = (random.nextBoolean() ? "a" : "A") + random.nextInt(1 << random.nextInt(20));
      String orNull = random.nextInt(5) == 0 ? null : text;
      if (content instanceof Map<?, ?> map && random.nextBoolean()) {
        ((Map<String, String>) map).merge(text, text, (before, given) -> given);
      } else if (content instanceof Map<?, ?> map) {
        ((Map<String, String>) map).put(text, map instanceof ConcurrentMap ? text : orNull);
      } else if (content instanceof Queue<?> queue && random.nextInt(4) == 0) {
        queue.poll();
      } else {
        ((Collection<String>) content).add(content instanceof List ? orNull : text);
      }
    }
  }

  record Put(Box<Object> box) implements Command<Shelf, List<Box<Object>>> {
    @Override
    public List<Box<Object>> apply(Shelf shelf, Context context) {
      shelf.boxes.add(box);
      return shelf.boxes;
    }
  }

  private static Replica<Shelf> replica(int level) {
    return new Replica<>(TYPES, new Shelf(List.of(), Table.empty())).inFormat(level);
  }

  private static Replica<Shelf> holding(int level, Object... contents) {
    Replica<Shelf> replica = replica(level);
    replica.client().submit(new Put(new Box<>("first", "")));
    Stream.of(contents).forEach(one -> replica.machine().state().boxes.add(new Box<>(one, "")));
    return replica;
  }

  private static Replica<Shelf> restored(Replica<Shelf> saved) throws IOException {
    Replica<Shelf> restored = replica(Feature.HIGHEST_LEVEL);
    restored.restore(saved.snapshot());
    return restored;
  }

  @Test
  void aReplicaThatIsRestoredAgainAndAgainEqualsOneThatReplays() throws IOException {
    for (int seed = 0; seed < (Boolean.getBoolean("test.thorough") ? 1_000 : 40); seed++) {
      Random random = new Random(seed);
      Replica<Shelf> replaying = replica(Feature.HIGHEST_LEVEL);
      Replica<Shelf> restoring = replica(Feature.HIGHEST_LEVEL);
      for (int step = 0; step < 50; step++) {
        Draw draw = new Draw(random.nextLong());
        assertThat(restoring.client().submit(draw)).as("seed %s", seed)
            .isEqualTo(replaying.client().submit(draw));
        // Twice, as a backup is: the second snapshot follows no command.
        restoring = random.nextInt(10) == 0 ? restored(restored(restoring)) : restoring;
      }
      assertThat(restoring.logicalContent()).isEqualTo(replaying.logicalContent());
    }
  }

  @Test
  void aNullWaitsForTheLevelAndIsNotLost() throws IOException {
    Replica<Shelf> replica = holding(4, (Object) null);
    assertThatThrownBy(replica::snapshot)
        .hasMessageContainingAll("Box.content is null", "synod upgrade finalize");
    Put next = new Put(new Box<>("next", ""));
    replica.inFormat(5).client().submit(next);
    assertThat(restored(replica).client().submit(next)).contains(new Box<>(null, ""));
  }

  @Test
  void noClientCanSendANull() {
    Put put = new Put(null);
    assertThatThrownBy(() -> TYPES.encode(put)).hasMessageContaining("Put.box is null");
    byte[] forged = TYPES.use(codec -> codec.encode(put, 1, AllowedValues.FULL));
    assertThat(replica(Feature.HIGHEST_LEVEL).apply(forged)).isInstanceOf(Outcome.Rejected.class);
  }

  @Test
  void theBuiltCollectionsOfKotlinAreStored() throws IOException {
    List<String> list = CollectionsKt.createListBuilder();
    list.add("a");
    Replica<Shelf> saved = holding(Feature.HIGHEST_LEVEL, CollectionsKt.build(list),
        MapsKt.build(MapsKt.createMapBuilder()));
    assertThat(restored(saved).machine().state().boxes).isEqualTo(saved.machine().state().boxes);
    assertThatThrownBy(holding(4, list)::snapshot).hasMessageContaining("needs level 5");
  }

  @Test
  void aGenericFieldThatWouldComeBackAsAnotherClassIsRefusedAtTheStart() {
    assertThatThrownBy(() -> Layout.of(TYPES.add(9, Palette.class)))
        .hasMessageContainingAll("Palette.box", "EnumSet");
  }

  static Stream<Arguments> views() {
    ConcurrentHashMap<String, Boolean> map = new ConcurrentHashMap<>();
    Set<Colour> colours = EnumSet.of(Colour.RED);
    return Stream.of(Arguments.of(map, map.keySet(true)),
        Arguments.of(colours, Collections.unmodifiableSet(colours)));
  }

  @ParameterizedTest
  @MethodSource("views")
  void aViewIsRefusedOnlyIfTheStateHasWhatItShows(Object whole, Object view) throws IOException {
    String before = whole.toString();
    assertThatThrownBy(holding(Feature.HIGHEST_LEVEL, whole, view)::snapshot)
        .hasMessageContaining("Box.content is a view");
    assertThat(whole).hasToString(before);
    assertThat(holding(Feature.HIGHEST_LEVEL, whole, view).logicalContent()).isNotEmpty();
    assertThat(holding(Feature.HIGHEST_LEVEL, view, EnumSet.of(Colour.RED),
        new TreeSet<>(List.of("b", "d"))).snapshot()).isNotEmpty();
  }

  @Test
  void aLambdaAsComparatorIsRefusedWithTheWayOut() {
    Set<String> set = new TreeSet<>(Comparator.comparing(String::length));
    assertThatThrownBy(holding(Feature.HIGHEST_LEVEL, set)::snapshot)
        .hasMessageContainingAll("Box.content", "implement Comparator");
  }
}
