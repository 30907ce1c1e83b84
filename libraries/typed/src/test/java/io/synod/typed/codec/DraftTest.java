package io.synod.typed.codec;

import static io.synod.typed.codec.AllowedValues.BASIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.typed.Replica;
import io.synod.typed.Since;
import io.synod.typed.Types;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DraftTest {
  private static final int MANY = 5_000;
  private static final Types<State> TYPES = Types.of(1, State.class).add(2, Point.class)
      .add(3, Basket.class).add(4, Growing.class).add(5, Bounded.class).add(6, Sorted.class)
      .add(7, Later.class).add(8, Index.class).add(9, Blobs.class).version(2);

  private final SnapshotWriter writer = new SnapshotWriter(Replica.codecsOf(TYPES));

  record State(List<Object> parts) {}

  record Point(int number, Optional<String> name) {}

  record Basket(List<Object> items) {}

  record Index(Map<String, Object> entries) {}

  record Blobs(List<byte[]> all) {}

  record Sorted(TreeMap<String, Object> entries) {}

  @Since(2)
  record Later() {}

  record Growing(int number) {
    Growing {
      number++;
    }
  }

  record Bounded(List<Object> items) {
    Bounded {
      boolean fits;
      try {
        fits = items.size() < MANY;
      } catch (RuntimeException e) {
        fits = true;
      }
      if (!fits) {
        throw new IllegalArgumentException("too many items");
      }
    }
  }

  @Test
  void finishedDraftHasTheBytesOfWholeEncoding() throws IOException {
    Basket before = new Basket(new ArrayList<>());
    Basket after = new Basket(new ArrayList<>());
    Basket points = new Basket(many(i -> new Point(i, Optional.of("the number " + i))));
    ReplicatedState state = state(before, points, after, new Index(byName(points.items())), before,
        after, points, new Basket(points.items()), new Basket(many(i -> "" + i)), after);
    Draft draft = Replica.codecsOf(TYPES).use(codec -> {
      DraftEncoder out = new DraftEncoder(codec.forState(), 1, BASIC);
      out.state(state);
      return out.draft();
    });

    assertThat(draft.outline().size()).isLessThan(100);
    assertThat(Replica.codecsOf(TYPES).<Boolean>use(
        codec -> OutlineDecoder.passesWithStandIns(codec, draft))).isTrue();
    assertThat(finished(capture(state, FormatHistory.EARLIER)))
        .isEqualTo(writer.encode(state, Optional.empty()));
  }

  @ParameterizedTest
  @EnumSource
  void laterCommandsDoNotChangeTheDraft(FormatHistory history) throws IOException {
    Basket inner = new Basket(new ArrayList<>());
    Basket mixed = new Basket(many(i -> i == MANY - 1 ? inner : i));
    Sorted sorted = new Sorted(byName(many(i -> i)));
    Blobs blobs = new Blobs(many(i -> new byte[1]));
    ReplicatedState state = state(new Index(byName(mixed.items())), mixed, sorted, blobs);
    final byte[] expected = finished(capture(state, history));
    final SnapshotWriter.Captured draft = capture(state, history);

    inner.items().add(1);
    sorted.entries().clear();
    blobs.all().get(0)[0] = 1;

    assertThat(finished(draft)).isEqualTo(expected);
  }

  @Test
  void theConstructorsOfPostponedRecordsAreTried() {
    assertRefused(new Basket(many(i -> i == MANY - 1 ? new Growing(i) : i)), "changes Growing");
  }

  @Test
  void constructorThatLooksAtCollectionGetsAllOfIt() {
    Bounded bounded = new Bounded(new ArrayList<>());
    bounded.items().addAll(many(i -> i));

    assertRefused(bounded, "too many items");
  }

  @Test
  void postponedRecordsMustBeOfTheActiveVersion() {
    assertRefused(new Basket(many(i -> new Later())), "version 1 is active");
  }

  private void assertRefused(Object part, String reason) {
    for (FormatHistory history : FormatHistory.values()) {
      SnapshotWriter.Captured draft = capture(state(part), history);
      assertThatThrownBy(() -> finished(draft)).hasMessageContaining(reason);
    }
  }

  private SnapshotWriter.Captured capture(ReplicatedState state, FormatHistory history) {
    return writer.capture(state, Optional.empty(), BASIC, history, true);
  }

  private static byte[] finished(SnapshotWriter.Captured draft) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    draft.writeTo(out);
    return out.toByteArray();
  }

  private static ReplicatedState state(Object... parts) {
    return new ReplicatedState(0, 1, new TreeMap<>(), new State(List.of(parts)));
  }

  private static <T> List<T> many(IntFunction<T> element) {
    return new ArrayList<>(IntStream.range(0, MANY).mapToObj(element).toList());
  }

  private static TreeMap<String, Object> byName(List<Object> values) {
    TreeMap<String, Object> map = new TreeMap<>();
    values.forEach(value -> map.put("key " + map.size(), value));
    return map;
  }
}
