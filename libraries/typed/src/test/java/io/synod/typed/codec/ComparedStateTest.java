package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.heap.HeapShortException;
import io.synod.api.heap.HeapUse;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ComparedStateTest {
  private static final Types<Texts> TYPES = Types.of(1, Texts.class);
  private static final int HASHED = Feature.COMPARABLE_BYTES.level();

  private long megabytes = 1000;

  record Texts(Map<Integer, String> all) {}

  record Untouched(Object all) {}

  record Touched(Object all) {
    Touched {
      try {
        Objects.requireNonNull(all.toString());
      } catch (UnsupportedOperationException e) {
        all = List.of();
      }
    }
  }

  record Choosy(Map<Integer, String> all) {
    Choosy {
      all = all instanceof TreeMap<?, ?> ? all : new TreeMap<>();
    }
  }

  record OfClass(TreeMap<Integer, String> all) {}

  private record Log(InstanceId instance, long timeMillis, int logFormat)
      implements StateMachine.Context {}

  private LogicalState view(Record state, int level) {
    Log log = new Log(InstanceId.NONE, 0, level);
    return new ComparedState(Replica.codecsOf(Types.of(1, state.getClass())),
        new ReplicatedState(0, 1, new TreeMap<>(), state), FormatHistory.EARLIER.at(log, 0), log,
        () -> new HeapUse(0, megabytes << 20)).view();
  }

  private String hash(Record state, int level) throws IOException {
    return ContentHash.of(view(state, level).content());
  }

  @SuppressWarnings("unchecked") // it is new and empty
  private static <T> T filled(T container, int size) {
    IntStream.range(0, size).forEach(container instanceof Map<?, ?>
        ? key -> ((Map<Object, Object>) container).put(key, "v" + key)
        : ((Collection<Object>) container)::add);
    return container;
  }

  private LogicalState texts(int entries, int length) {
    Texts texts = new Texts(new TreeMap<>());
    String text = "x".repeat(length);
    IntStream.range(0, entries).forEach(key -> texts.all().put(key, text));
    return new ComparedState(Replica.codecsOf(TYPES),
        new ReplicatedState(0, 1, new TreeMap<>(), texts),
        FormatHistory.EARLIER, null, () -> new HeapUse(0, megabytes << 20)).view();
  }

  @ParameterizedTest
  @CsvSource({"40000, 1", "300, 10000"})
  void aCopyIsBuiltOnlyIfTheHeapHasRoom(int entries, int length) throws IOException {
    LogicalState view = texts(entries, length);
    final String hash = ContentHash.of(view.content());
    megabytes = 4;
    assertThatThrownBy(() -> ContentHash.of(view.content())).isInstanceOf(HeapShortException.class);
    megabytes = 100;
    assertThat(ContentHash.of(view.content())).isEqualTo(hash);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"SET_OF", "MAP_OF"})
  void aStandInHasTheBytesOfItsCollection(Container kind) throws IOException {
    for (Object empty : List.of(kind.create(), kind.create(Comparator.reverseOrder()))) {
      Object all = filled(empty, 300);
      for (int level : List.of(HASHED - 1, HASHED, Feature.EXACT_SNAPSHOTS.level())) {
        assertThat(hash(new Untouched(all), level).replace("Untouched", "Touched"))
            .isEqualTo(hash(new Touched(all), level));
      }
    }
  }

  @Test
  void aLargeMapIsCopiedOnlyForAFieldThatNeedsItsClass() throws IOException {
    TreeMap<Integer, String> all = filled(new TreeMap<>(), 50_000);
    LogicalState copied = view(new OfClass(all), HASHED);
    final String hash = ContentHash.of(copied.content());
    megabytes = 4;

    assertThat(hash(new Texts(all), HASHED)).isEqualTo(hash);
    assertThatThrownBy(() -> ContentHash.of(copied.content()))
        .isInstanceOf(HeapShortException.class);
  }

  @Test
  void aConstructorThatDropsAStandInHidesNoContent() throws IOException {
    TreeMap<Integer, String> all = filled(new TreeMap<>(), 300);

    assertThat(hash(new Choosy(all), HASHED)).isEqualTo(hash(new Texts(all), HASHED));
  }

  @Test
  void everyExchangeOfTwoValuesShows() throws IOException {
    Set<String> hashes = new HashSet<>();
    for (int other = 0; other < 100; other++) {
      Map<Integer, String> map = filled(new TreeMap<>(), 300);
      map.put(10, map.put(other, map.get(10)));
      hashes.add(hash(new Untouched(map), HASHED));
      hashes.add(hash(new Untouched(new ArrayList<>(map.values())), HASHED));
    }

    assertThat(hashes).hasSize(200);
  }

  @Test
  void aViewIsTakenOnlyIfTheHeapHasRoom() {
    megabytes = 4;
    assertThatThrownBy(() -> texts(3, 1_000_000)).isInstanceOf(HeapShortException.class);
  }
}
