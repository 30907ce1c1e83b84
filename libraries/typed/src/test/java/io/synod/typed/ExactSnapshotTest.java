package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.storage.ContentHash;
import io.synod.testkit.fuzz.Fuzz;
import io.synod.typed.codec.Internals;
import io.synod.typed.codec.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Format 4: what it shares, what it warns of, and how replicas with it compare orders. */
class ExactSnapshotTest {
  private static final int EXACT = Feature.EXACT_SNAPSHOTS.level();
  /** Never change the bytes: clusters have such snapshots on their disks. */
  private static final String WRITTEN = "00000402000102010035010404021300670103020636021c02687d"
      + "017e000374656115010036027f02697e020e687c00360811fdffffff0f4700360427021a6b016b0036097eb20f"
      + "01010a00fcffffff0f0106026d627475000a026d01013609b20f0101c405";

  /** New for each test, because types warn only once. */
  private final Types<Shop> types = Types.of(1, Shop.class).add(2, Product.class)
      .add(3, Order.class).add(4, Show.class).add(5, DayOfWeek.class).add(6, Sorting.class)
      .add(7, Box.class).add(8, Copying.class).add(10, Viewing.class);
  private final Logger logger = Logger.getLogger("io.synod.typed");
  private final List<String> warnings = new ArrayList<>();
  private final Handler handler = new Handler() {
    @Override
    public void publish(LogRecord line) {
      warnings.add(line.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  };

  record Shop(List<Object> things, Set<String> line, Table<String, Box> table) {}

  record MappedShop(List<Object> things, Set<String> line, Map<String, Box> table) {}

  record Product(String description) {}

  record Order(long number, Product product) {}

  record Box(Object content) {}

  record Copying(List<String> names) {
    Copying {
      names = Collections.synchronizedList(new ArrayList<>(names));
    }
  }

  record Viewing(Set<String> names) {
    Viewing {
      names = Collections.unmodifiableSet(names);
    }
  }

  record Sorting(List<String> names) {
    Sorting {
      names.sort(null);
      names = List.copyOf(names);
    }
  }

  /** Returns and emits the things, and stores the last one in the table. */
  record Show() implements Command<Object, Box> {
    @Override
    public Box apply(Object state, Context context) {
      List<Object> things = ((Shop) state).things;
      if (!things.isEmpty()) {
        ((Shop) state).table.put("last", new Box(things.get(things.size() - 1)));
      }
      return new Box(things);
    }

    @Override
    public List<?> events(Object state, Box result) {
      return List.of(result);
    }
  }

  @BeforeEach
  void listen() {
    logger.addHandler(handler);
    logger.setUseParentHandlers(false);
  }

  @AfterEach
  void stopListening() {
    logger.removeHandler(handler);
    logger.setUseParentHandlers(true);
  }

  private Replica<Shop> empty() {
    return new Replica<>(types, new Shop(List.of(), Set.of(), Table.empty()));
  }

  /** One that has had its first command at that level. */
  private Replica<Shop> holding(int level, Object... things) {
    Replica<Shop> replica = empty().inFormat(level);
    replica.client().submit(new Show());
    Collections.addAll(replica.machine().state().things, things);
    return replica;
  }

  private Replica<Shop> restored(byte[] snapshot) throws IOException {
    Replica<Shop> restored = empty().inFormat(EXACT);
    restored.restore(snapshot);
    return restored;
  }

  private List<Object> thingsOf(byte[] snapshot) throws IOException {
    return restored(snapshot).machine().state().things;
  }

  @Test
  void theFormatHasNotChanged() throws IOException {
    Product product = new Product("tea");
    List<Object> list = List.of(product, new byte[0]);
    Replica<Shop> replica = holding(EXACT, list, list, new Order(7, product), new HashMap<>(99),
        Collections.unmodifiableSet(EnumSet.of(DayOfWeek.MONDAY)), LocalDate.EPOCH);
    replica.client().submit(new Show());

    assertThat(HexFormat.of().formatHex(replica.snapshot())).isEqualTo(WRITTEN);
    assertThat(thingsOf(HexFormat.of().parseHex(WRITTEN))).hasSize(6)
        .endsWith(new Order(7, product), Map.of(), Set.of(DayOfWeek.MONDAY), LocalDate.EPOCH);
  }

  @Test
  void newBytesWaitForTheLevel() throws IOException {
    assertThat(SnapshotReader.formatOf(holding(EXACT - 1).snapshot())).isEqualTo(3);
    assertThat(SnapshotReader.formatOf(holding(EXACT).snapshot())).isEqualTo(4);
  }

  @Test
  void aSharedValueIsWrittenAndRestoredOnce() throws IOException {
    Product product = new Product("x".repeat(10_000));
    List<Order> many = IntStream.range(0, 1_000).mapToObj(i -> new Order(i, product)).toList();
    byte[] snapshot =
        holding(EXACT, new ArrayList<>(many), new Box(product), new ArrayList<>(many)).snapshot();

    List<Object> things = thingsOf(snapshot);

    assertThat(snapshot.length).isLessThan(25_000);
    Order last = (Order) ((List<?>) things.get(0)).get(999);
    assertThat(((List<?>) things.get(2)).get(999)).isSameAs(last).isEqualTo(many.get(999));
    assertThat(((Box) things.get(1)).content).isSameAs(last.product);
  }

  @Test
  void eachOfManySharedRecordsKeepsItsIdentity() throws IOException {
    List<Product> products = IntStream.range(0, 100_000).mapToObj(i -> new Product("p")).toList();

    List<Object> things =
        thingsOf(holding(EXACT, ordersOf(products), ordersOf(products)).snapshot());

    Set<Product> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
    things.forEach(all -> ((List<?>) all).forEach(one -> distinct.add(((Order) one).product)));
    assertThat(distinct.size()).isEqualTo(products.size());
  }

  private static List<Order> ordersOf(List<Product> products) {
    return products.stream().map(product -> new Order(1, product)).toList();
  }

  @Test
  void aRangeIsNeverRefusedButWarnedOf() throws IOException {
    NavigableSet<String> tree = new TreeSet<>(List.of("a", "c"));
    for (NavigableSet<String> all : List.of(tree, new ConcurrentSkipListSet<>(tree))) {
      for (int level : List.of(EXACT - 1, EXACT)) {
        assertThat(thingsOf(holding(level, all, all.headSet("b")).snapshot()))
            .containsExactly(all, Set.of("a"));
      }
    }
    assertThat(warnings).singleElement().asString().contains("Shop.things", "no longer follows");
  }

  @Test
  void aLongTextOfAnEarlierFormatIsRestoredOnce() throws IOException {
    Product product = new Product("x".repeat(100_000));

    List<Object> things = thingsOf(holding(EXACT - 1, product, product).snapshot());

    assertThat(((Product) things.get(0)).description).isEqualTo(product.description)
        .isSameAs(((Product) things.get(1)).description);
  }

  @Test
  void theOldStateIsGoneBeforeTheNewOneIsRead() throws IOException {
    Replica<Shop> replica =
        holding(EXACT, new byte[300_000], Collections.unmodifiableSet(names(2, false)));
    replica.client().submit(new Show());
    WeakReference<Object> old = new WeakReference<>(replica.machine().state().things.get(1));
    List<Boolean> wasGone = new ArrayList<>();

    replica.machine().restore(new ByteArrayInputStream(replica.snapshot()) {
      @Override
      public synchronized int read(byte[] into, int offset, int length) {
        if (pos > 200_000 && wasGone.isEmpty()) {
          System.gc();
          wasGone.add(old.get() == null);
        }
        return super.read(into, offset, length);
      }
    });

    assertThat(wasGone).containsExactly(true);
    assertThat(replica.machine().extras().heapBytes()).isBetween(300_000L, 310_000L);
  }

  @Test
  void aDamagedSnapshotIsReadOrRefused() throws Exception {
    Replica<Shop> replica = empty();

    new Fuzz(1, List.of(HexFormat.of().parseHex(WRITTEN))).check(2_000, bytes -> {
      try {
        replica.restore(bytes);
      } catch (IOException e) {
        assertThat(e).hasMessageMatching("(?s)(the typed|cannot read).*");
      }
    });
  }

  @Test
  void aTableInTheHeapCanBecomeAMapAgain() throws IOException {
    Replica<Shop> replica = holding(EXACT, "tea");
    replica.client().submit(new Show());
    Replica<MappedShop> mapped = new Replica<>(
        Types.of(1, MappedShop.class).add(7, Box.class), new MappedShop(null, null, null));

    mapped.restore(replica.snapshot());

    assertThat(mapped.machine().state().table).isEqualTo(Map.of("last", new Box("tea")));
  }

  @Test
  void aConstructorThatChangesItsArgumentStillWorks() throws IOException {
    Sorting sorting = new Sorting(new ArrayList<>(List.of("b", "a")));

    assertThat(thingsOf(holding(EXACT, sorting).snapshot())).containsExactly(sorting);
    assertThat(warnings).singleElement().asString().contains("Sorting", "come back modifiable");
  }

  @Test
  void whatDoesNotComeBackTheSameIsSaidOnceWithItsField() throws IOException {
    IdentityHashMap<Object, String> cases = new IdentityHashMap<>();
    cases.put(new HashMap<>(4, 2), "load factor");
    cases.put(new ConcurrentHashMap<>(99), "initial capacity");
    cases.put(new TreeSet<>(Set.of("a")).headSet("b"), "without its bounds");
    cases.put(Collections.checkedList(new ArrayList<>(), String.class), "without its check");
    cases.put(EnumSet.noneOf(Month.class), "has no number");
    for (Map.Entry<Object, String> one : cases.entrySet()) {
      warnings.clear();
      Replica<Shop> replica = holding(EXACT, one.getKey());

      replica.snapshot();
      replica.snapshot();

      assertThat(warnings).singleElement().asString().contains("Shop.things", one.getValue());
    }
  }

  @Test
  void aTableSaysWhatItStoresAsAnotherClass() {
    holding(EXACT, EnumSet.of(DayOfWeek.MONDAY)).client().submit(new Show());
    holding(EXACT, new ArrayList<>(List.of(1, 2)).subList(0, 1)).client().submit(new Show());

    assertThat(warnings).satisfiesExactly(first -> assertThat(first).contains("EnumSet"),
        second -> assertThat(second).contains("Box.content", "SubList"));
  }

  @Test
  void theInitialStateSaysWhatItsCopyLoses() {
    @SuppressWarnings("serial") // nobody serializes it
    Map<String, String> cache = new LinkedHashMap<>() {};
    Shop initial = new Shop(List.of(cache, Set.of("a"), new HashSet<>(), new TreeMap<>()),
        new TreeSet<>(), Table.empty());

    TypedStateMachine<Shop> machine = new Replica<>(types, initial).machine();
    machine.acceptOrigin(machine.describeOrigin().orElseThrow());

    assertThat(warnings).satisfiesExactly(
        first -> assertThat(first).contains("Shop.things", cache.getClass().getName()),
        second -> assertThat(second).contains("Shop.line", "TreeSet"));
  }

  @Test
  void aSnapshotDoesNotWriteToTheState() throws IOException {
    for (int size : List.of(3, 2 * Internals.LARGE_MAP)) {
      Map<Integer, Integer> cache = new LinkedHashMap<>(4, 0.75f, true);
      IntStream.range(0, size).forEach(key -> cache.put(key, key));
      TreeSet<Integer> range = new TreeSet<>(cache.keySet());
      List<Iterator<Integer>> open = List.of(cache.keySet().iterator(), range.iterator());

      holding(EXACT, cache, range.headSet(2), new TreeSet<>(Set.of(9))).snapshot();

      assertThat(open).as("these fail after a write").allMatch(keys -> keys.next() == 0);
    }
  }

  @Test
  void aResultDoesNotWriteToTheState() {
    Map<String, String> cache = new LinkedHashMap<>(4, 0.75f, true);
    List.of("c", "a", "b").forEach(key -> cache.put(key, key));

    holding(EXACT - 1, cache).inFormat(EXACT).client().submit(new Show());

    assertThat(cache.keySet()).containsExactly("c", "a", "b");
  }

  @Test
  void aSharedWrapperThatAConstructorCopiesIsRefused() {
    Copying copying = new Copying(List.of("a"));

    assertThatThrownBy(holding(EXACT, copying, copying.names)::snapshot)
        .hasMessageContaining("copies Copying.names");
  }

  @Test
  void aSetWhoseComparatorHasChangedIsRefused() {
    record ByRank(List<String> ranks) implements Comparator<String> {
      @Override
      public int compare(String one, String other) {
        return ranks.indexOf(one) - ranks.indexOf(other);
      }
    }
    Replica<Shop> replica = new Replica<>(types.add(9, ByRank.class),
        new Shop(List.of(), Set.of(), Table.empty())).inFormat(EXACT);
    replica.client().submit(new Show());
    List<String> ranks = new ArrayList<>(List.of("a", "b", "c"));
    Set<String> board = new TreeSet<>(new ByRank(ranks));
    board.addAll(ranks);
    replica.machine().state().things.add(board);
    Collections.reverse(ranks);

    assertThatThrownBy(replica::snapshot).hasMessageContaining("changed after it was added");
  }

  private static List<ContentHash.Part> parts(Replica<Shop> replica) throws IOException {
    return ContentHash.partsIn(ContentHash.of(replica.logicalState().content()));
  }

  private static Set<String> names(int count, boolean reversed) {
    List<String> all = new ArrayList<>(IntStream.range(0, count).mapToObj(i -> "n" + i).toList());
    if (reversed) {
      Collections.reverse(all);
    }
    return new LinkedHashSet<>(all);
  }

  @Test
  void anotherOrderShowsInItsFieldButNotInTheHash() throws IOException {
    for (int size : List.of(2, 100, 300)) {
      Replica<Shop> one = holding(EXACT, names(size, false), new HashSet<>(names(size, false)));
      Replica<Shop> other = holding(EXACT, names(size, true), new HashSet<>(names(size, true)));
      Replica<Shop> same = holding(EXACT, names(size, false), Set.copyOf(names(size, true)));

      assertThat(other.logicalContent()).isEqualTo(one.logicalContent());
      assertThat(parts(other)).filteredOn(part -> !part.name().equals("Shop.things"))
          .isSubsetOf(parts(one));
      assertThat(parts(other)).isNotEqualTo(parts(one));
      assertThat(parts(holding(EXACT, new Viewing(names(size, true)))))
          .isNotEqualTo(parts(holding(EXACT, new Viewing(names(size, false)))));
      assertThat(parts(same)).isEqualTo(parts(one)).isEqualTo(parts(restored(one.snapshot())));
    }
  }

  /** Format 2 has turned the first replica's {@code Set.of} into a set with its JVM's order. */
  @Test
  void afterAnUpgradeOnlyTheOrdersOfTheStatesOwnFieldsAreCompared() throws IOException {
    Replica<Shop> restored = restored(holding(EXACT - 1, names(5, true)).snapshot());
    Replica<Shop> replayed = holding(EXACT - 1, Set.copyOf(names(5, true))).inFormat(EXACT);

    assertThat(restored.client().submit(new Show()).content).asString().contains("n4, n3, n2");
    replayed.client().submit(new Show());

    assertThat(restored.compared()).hasSize(2).allSatisfy(
        bytes -> assertThat(replayed.outcomes()).anyMatch(own -> Arrays.equals(own, bytes)));
    assertThat(parts(restored(restored.snapshot()))).isEqualTo(parts(replayed));
    restored.machine().state().line.addAll(names(2, true));
    replayed.machine().state().line.addAll(names(2, false));
    assertThat(parts(restored)).isNotEqualTo(parts(replayed));
  }
}
