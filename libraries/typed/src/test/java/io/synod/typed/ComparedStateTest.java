package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.heap.HeapShortException;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.LogicalState;
import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparedStateTest {
  private static final Types<Texts> TYPES = Types.of(1, Texts.class);

  private long megabytes = 1000;

  record Texts(Map<Integer, String> all) {}

  private LogicalState view(int entries, int length) {
    Texts texts = new Texts(new TreeMap<>());
    String text = "x".repeat(length);
    IntStream.range(0, entries).forEach(key -> texts.all().put(key, text));
    return ComparedState.of(TYPES, new ReplicatedState(0, 1, new TreeMap<>(), texts), null,
        () -> new HeapUse(0, megabytes << 20));
  }

  @ParameterizedTest
  @CsvSource({"20000, 1", "300, 10000"})
  void aCopyIsBuiltOnlyIfTheHeapHasRoom(int entries, int length) throws IOException {
    LogicalState view = view(entries, length);
    final String hash = ContentHash.of(view.content());
    megabytes = 4;
    assertThatThrownBy(() -> ContentHash.of(view.content())).isInstanceOf(HeapShortException.class);
    megabytes = 100;
    assertThat(ContentHash.of(view.content())).isEqualTo(hash);
  }

  @Test
  void aViewIsTakenOnlyIfTheHeapHasRoom() {
    megabytes = 4;
    assertThatThrownBy(() -> view(3, 1_000_000)).isInstanceOf(HeapShortException.class);
  }
}
