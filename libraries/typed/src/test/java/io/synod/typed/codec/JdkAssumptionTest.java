package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JdkAssumptionTest {
  private final Codecs codecs = Replica.codecsOf(Types.of(1, Shelf.class).add(2, DayOfWeek.class));

  record Shelf(Object thing) {}

  private static Object dependingOn(JdkAssumption assumption) {
    return switch (assumption) {
      case CLASS_NAMES -> new ArrayList<>(List.of(1)).subList(0, 1);
      case WRAPPERS -> Collections.unmodifiableList(new ArrayList<>());
      case EMPTY_ENUM_MAP -> new EnumMap<>(DayOfWeek.class);
      case LOAD_FACTOR -> Collections.synchronizedSet(new HashSet<>());
      case BUCKETS -> new ConcurrentHashMap<>(Map.of(1, 1));
      case RANGES -> new TreeSet<>();
      case ACCESS_ORDER -> new LinkedHashMap<>();
      case HEAP_ORDER -> new PriorityQueue<>();
      case NULL_IN_LIST -> List.of(1);
    };
  }

  private SnapshotWriter without(JdkAssumption assumption) {
    return new SnapshotWriter(codecs, JdkAssumption.failing(one -> one != assumption));
  }

  private static byte[] snapshot(SnapshotWriter writer, Object thing, FormatHistory history)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writer.capture(new ReplicatedState(0, 1, new TreeMap<>(), new Shelf(thing)), Optional.empty(),
        AllowedValues.FULL, history, false).writeTo(out);
    return out.toByteArray();
  }

  @ParameterizedTest
  @EnumSource
  void eachHoldsInThisJdk(JdkAssumption assumption) {
    assertThat(assumption.holds()).isTrue();
  }

  @Test
  void aProbeThatThrowsHasFailed() {
    assertThat(JdkAssumption.failing(
        one -> one != JdkAssumption.BUCKETS || List.of().iterator().next() != null))
        .containsExactly(JdkAssumption.BUCKETS);
  }

  @Test
  void theStartNamesTheAssumptionTheJdkAndTheNextStepOnce() {
    List<String> warnings = new ArrayList<>();
    Logger logger = Logger.getLogger("io.synod.typed");
    Handler handler = new Handler() {
      @Override
      public void publish(LogRecord entry) {
        warnings.add(entry.getMessage());
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
    logger.addHandler(handler);
    try {
      without(JdkAssumption.HEAP_ORDER);
      without(JdkAssumption.HEAP_ORDER);
    } finally {
      logger.removeHandler(handler);
    }

    assertThat(warnings).singleElement().asString()
        .contains("PriorityQueue", Runtime.version().toString(), "run the node with JDK 17");
  }

  @ParameterizedTest
  @EnumSource
  void aStateThatDependsOnABrokenOneGetsNoSnapshot(JdkAssumption broken) {
    for (FormatHistory history : FormatHistory.values()) {
      assertThatThrownBy(() -> snapshot(without(broken), dependingOn(broken), history))
          .hasMessageContainingAll("Shelf.thing", broken.failure());
    }
    ReplicatedState state =
        new ReplicatedState(0, 1, new TreeMap<>(), new Shelf(dependingOn(broken)));
    assertThatThrownBy(() -> without(broken).encode(state, Optional.empty()))
        .hasMessageContaining(broken.failure());
  }

  @ParameterizedTest
  @EnumSource
  void anotherStateKeepsItsBytes(JdkAssumption broken) throws IOException {
    Object plain = new ArrayList<>(List.of(new TreeMap<>(Map.of("a", new ArrayDeque<>()))));
    for (FormatHistory history : FormatHistory.values()) {
      assertThat(snapshot(without(broken), plain, history))
          .isEqualTo(snapshot(new SnapshotWriter(codecs), plain, history));
    }
  }
}
