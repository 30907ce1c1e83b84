package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.Outcome;
import io.synod.typed.codec.AllowedValues;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** What replicas compare depends neither on their JVM, nor on restores, nor on their release. */
class ComparedBytesTest {
  private static final Types<Shelf> TYPES = Types.of(1, Shelf.class).add(2, Box.class)
      .add(3, DayOfWeek.class).add(4, Fill.class).add(5, Show.class).add(6, Lie.class)
      .add(7, Names.class);
  private static final List<String> NAMES = List.of("ann", "bo", "cy", "dora", "ed", "flo", "gil");

  record Shelf(List<Object> things, Table<Integer, Box> table) {}

  record Box(Object content) {}

  record Names(Set<String> all) {}

  @Since(2)
  enum Size { BIG }

  record Fill() implements Command<Shelf, Void> {
    @Override
    public Void apply(Shelf shelf, Context context) {
      Map<DayOfWeek, Box> byDay = new HashMap<>();
      EnumSet.allOf(DayOfWeek.class).forEach(day -> byDay.put(day, new Box(day)));
      Set<String> reversed = new TreeSet<>(Comparator.reverseOrder());
      reversed.addAll(NAMES);
      Collections.addAll(shelf.things, Set.copyOf(NAMES), Map.copyOf(byDay), byDay,
          Set.copyOf(byDay.values()), new EnumMap<>(byDay), EnumSet.allOf(DayOfWeek.class),
          new ConcurrentHashMap<>(byDay), new HashSet<>(Arrays.asList(null, DayOfWeek.MONDAY, 1)),
          Collections.unmodifiableSet(Set.copyOf(NAMES)), Collections.unmodifiableMap(byDay),
          new Names(Collections.unmodifiableSet(reversed)), Collections.unmodifiableSet(reversed),
          IntStream.range(0, 300).boxed().collect(Collectors.toUnmodifiableSet()));
      shelf.table.put(0, new Box(shelf.things));
      return null;
    }
  }

  record Show(Object more) implements Command<Shelf, List<Object>> {
    @Override
    public List<Object> apply(Shelf shelf, Context context) {
      Map<?, ?> hashed = (Map<?, ?>) shelf.things.get(2);
      shelf.table.put(1, new Box(shelf.things));
      return List.of(shelf.things, shelf.table.scan(2), hashed.keySet(), hashed.values());
    }

    @Override
    public List<?> events(Shelf shelf, List<Object> result) {
      return List.of(new Box(result));
    }
  }

  record Lie() implements Command<Shelf, List<Set<Long>>> {
    @Override
    @SuppressWarnings("unchecked") // the mistake under test
    public List<Set<Long>> apply(Shelf shelf, Context context) {
      return (List<Set<Long>>) (List<?>) NAMES;
    }
  }

  private static Replica<Shelf> filled(Types<Shelf> types) {
    Replica<Shelf> replica = new Replica<>(types, new Shelf(List.of(), Table.empty())).inFormat(5);
    replica.client().submit(new Fill());
    return replica;
  }

  /** Each run has another JVM, so a constant shows that they agree. */
  @Test
  void resultsEventsAndStatesHaveTheSameBytesEverywhere() throws IOException {
    Replica<Shelf> restored = filled(TYPES);
    restored.restore(restored.snapshot());
    restored.restore(restored.snapshot());
    for (Replica<Shelf> replica : List.of(filled(TYPES), restored, filled(TYPES.version(2)))) {
      CRC32C sum = new CRC32C();
      sum.update(replica.logicalContent());
      for (Object command : List.of(new Show(""), new Lie())) {
        sum.update(((Outcome.Applied) replica.apply(TYPES.encode(command))).result());
      }
      replica.events().forEach(sum::update);
      sum.update(replica.logicalContent());
      assertThat(sum.getValue()).isEqualTo(2_755_645_048L);
    }
  }

  @Test
  void anOrderThatTheApplicationChoseIsKept() {
    Replica<Shelf> replica = filled(TYPES);
    Set<String> chosen = new LinkedHashSet<>(List.of("b", "c", "a"));
    Collections.addAll(
        replica.machine().state().things, chosen, Collections.synchronizedSet(chosen));
    assertThat(replica.client().submit(new Show("")).get(0)).asString()
        .endsWith("[b, c, a], [b, c, a]]");
  }

  @Test
  void aNewEnumInAGenericFieldIsRejectedAlikeByBothReleases() {
    Types<Shelf> later = TYPES.version(2).add(8, Size.class);
    Show show = new Show(Size.BIG);
    byte[] ofEarlierSynod = later.use(codec -> codec.encode(show, 2, AllowedValues.BASIC));
    for (byte[] command : List.of(later.encode(show), ofEarlierSynod)) {
      assertThat(filled(later).apply(command)).isInstanceOf(Outcome.Rejected.class)
          .isEqualTo(filled(TYPES).apply(command));
    }
  }

  @Test
  void eachDifferenceInALargeCollectionShows() throws IOException {
    List<Integer> many = IntStream.range(0, 300).boxed().toList();
    List<Integer> swapped = new ArrayList<>(many);
    Collections.swap(swapped, 7, 8);
    List<byte[]> contents = new ArrayList<>();
    for (Object thing : List.of(many, swapped,
        Set.copyOf(many.subList(0, 299)), Set.copyOf(many.subList(1, 300)),
        many.stream().collect(Collectors.toMap(key -> key, many::get)),
        many.stream().collect(Collectors.toMap(key -> key, swapped::get)))) {
      Replica<Shelf> replica = filled(TYPES);
      replica.machine().state().things.add(thing);
      contents.add(replica.logicalContent());
    }
    assertThat(contents).doesNotHaveDuplicates();
  }
}
