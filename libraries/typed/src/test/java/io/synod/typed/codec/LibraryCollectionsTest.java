package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.collect.HashBiMap;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Ordering;
import com.google.common.collect.Sets;
import io.synod.api.format.Feature;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Replica;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A collection of Guava or Kotlin comes back alike, or a message says what is the matter. */
class LibraryCollectionsTest {
  private static final ImmutableSortedSet<String> SORTED =
      ImmutableSortedSet.copyOf(String.CASE_INSENSITIVE_ORDER, List.of("a", "B"));
  private static final Types<Shelf> TYPES =
      Types.of(1, Shelf.class).add(2, Show.class).add(3, DayOfWeek.class);

  record Shelf(List<Object> things) {}

  record Show() implements Command<Shelf, List<Object>> {
    @Override
    public List<Object> apply(Shelf shelf, Context context) {
      return shelf.things;
    }
  }

  private static Replica<Shelf> holding(Object... things) {
    Replica<Shelf> replica =
        new Replica<>(TYPES, new Shelf(List.of())).inFormat(Feature.EXACT_SNAPSHOTS.level());
    replica.client().submit(new Show());
    Collections.addAll(replica.state().things, things);
    return replica;
  }

  private static Object restored(Object thing) throws IOException {
    Replica<Shelf> replica = holding();
    replica.restore(holding(thing).snapshot());
    return replica.state().things.get(0);
  }

  private static List<String> warningsOf(Object thing) {
    return Replica.codecsOf(TYPES).use(codec -> {
      ExactEncoder out = new ExactEncoder(codec.forState(), 1);
      out.object(holding(thing).state());
      return out.changes();
    });
  }

  static Stream<Object> alike() {
    List<String> builder = CollectionsKt.createListBuilder();
    builder.add("a");
    return Stream.of(ImmutableList.of("b", "a"), ImmutableSet.of("b", "a"),
        ImmutableMap.of("a", "b"), ImmutableMap.of("c", "d", "a", "b"),
        ImmutableMultiset.of("a", "a").elementSet(),
        Sets.immutableEnumSet(DayOfWeek.FRIDAY, DayOfWeek.MONDAY),
        Maps.immutableEnumMap(Map.of(DayOfWeek.FRIDAY, 1, DayOfWeek.MONDAY, 2)),
        Collections.synchronizedList(ImmutableList.of("b", "a")),
        Collections.unmodifiableMap(ImmutableMap.of("a", "b")),
        Collections.unmodifiableSortedSet(SORTED), CollectionsKt.build(builder),
        CollectionsKt.emptyList(), SetsKt.emptySet(), MapsKt.emptyMap());
  }

  @ParameterizedTest
  @MethodSource("alike")
  @SuppressWarnings("unchecked") // it must refuse any element
  void aPlainOneComesBackReadOnlyWithoutAWarning(Object thing) throws IOException {
    Object restored = restored(thing);

    assertThat(restored).isEqualTo(thing).hasToString(thing.toString());
    assertThatThrownBy(restored instanceof Map<?, ?>
        ? () -> ((Map<Object, Object>) restored).put("x", "x")
        : () -> ((Collection<Object>) restored).add("x"))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThat(warningsOf(thing)).isEmpty();
  }

  static Stream<Arguments> different() {
    return Stream.of(arguments(SORTED, "ImmutableSortedSet, which comes back as a modifiable"),
        arguments(ImmutableSortedMap.copyOf(Map.of("a", 1), Comparator.reverseOrder()),
            "ImmutableSortedMap, which comes back as a modifiable"),
        arguments(Collections.synchronizedSortedSet(SORTED),
            "ImmutableSortedSet, which comes back as a modifiable"),
        arguments(Collections.unmodifiableSet(SORTED),
            "ImmutableSortedSet, which comes back as a plain"),
        arguments(ImmutableBiMap.of(1, 2, 3, 4), "ImmutableBiMap, which comes back as a plain"),
        arguments(ImmutableMultiset.of(1, 1), "ImmutableMultiset, which comes back as a plain"),
        arguments(Collections.unmodifiableCollection(ImmutableMultiset.of(1)),
            "ImmutableMultiset, which comes back as a plain"));
  }

  @ParameterizedTest
  @MethodSource("different")
  void oneThatComesBackAsAnotherKindIsStoredWithAWarning(Object thing, String warning)
      throws IOException {
    assertThat(contentOf(restored(thing))).isEqualTo(contentOf(thing));
    assertThat(warningsOf(thing)).singleElement().asString().contains("Shelf.things", warning);
  }

  private static List<?> contentOf(Object thing) {
    return List.copyOf(thing instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) thing);
  }

  static Stream<Arguments> unstorableOrders() {
    return Stream.of(arguments(ImmutableSortedSet.of(1), "NaturalOrdering", "a new TreeSet"),
        arguments(ImmutableSortedMap.of(1, 2), "NaturalOrdering", "TreeMap"),
        arguments(new TreeSet<>(Ordering.natural().reverse()), "NaturalOrdering", "reverseOrder"),
        arguments(new TreeSet<>(Ordering.usingToString()), "UsingToStringOrdering", "an enum"),
        arguments(new TreeSet<>(Comparator.comparing(String::length)), "a lambda", "an enum"));
  }

  static Stream<Arguments> refused() {
    return Stream.concat(
        unstorableOrders(), Stream.of(arguments(HashBiMap.create(), "HashBiMap", "copy it")));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void aRefusalNamesTheCauseAndTheRemedy(Object thing, String cause, String remedy) {
    assertThatThrownBy(holding(thing)::snapshot)
        .hasMessageContainingAll("Shelf.things", cause, remedy);
  }

  /** An import begins with such a state, too. */
  @ParameterizedTest
  @MethodSource("unstorableOrders")
  void theInitialStateGetsTheSameRefusal(Object thing, String cause, String remedy) {
    assertThatThrownBy(() -> new TypedStateMachine<>(TYPES, new Shelf(List.of(thing))))
        .hasMessageContainingAll("Shelf.things", cause, remedy);
  }

  /** Replicas of different releases store and compare it. */
  @Test
  void theRefusalOfAResultKeepsItsText() {
    assertThatThrownBy(() -> holding(ImmutableSortedSet.of(1)).client().submit(new Show()))
        .hasMessageContaining("a collection has a comparator that cannot be stored, such as a"
            + " lambda: let an enum or a record implement Comparator, and add it to Types");
  }
}
