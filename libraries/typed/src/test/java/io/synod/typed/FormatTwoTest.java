package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.codec.Internals;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The file has a note of each kind, and then a snapshot in format 2. Never change it: clusters have
 * such logs and snapshots on their disks.
 */
class FormatTwoTest {
  private static final int CONTAINERS = 20;
  private static final Types<Kinds> TYPES =
      Types.of(1, Kinds.class).add(2, Fill.class).add(3, Classes.class).version(2)
          .announcedManually();

  record Kinds(List<Collection<String>> collections, List<Map<String, String>> maps) {}

  record Fill() implements Command<Kinds, Void> {
    @Override
    @SuppressWarnings("unchecked") // the containers are empty
    public Void apply(Kinds kinds, Context context) {
      Internals.emptyContainers().limit(CONTAINERS).forEach(empty -> {
        if (empty instanceof Map<?, ?>) {
          kinds.maps.add((Map<String, String>) empty);
        } else {
          kinds.collections.add((Collection<String>) empty);
        }
      });
      kinds.collections.get(0).addAll(List.of("größe", "\uD83D"));
      kinds.collections.add(kinds.collections.get(0));
      kinds.maps.get(0).put("key", "value");
      return null;
    }
  }

  record Classes() implements Query<Kinds, String> {
    @Override
    public String answer(Kinds kinds, Context context) {
      return Stream.concat(kinds.collections.stream(), kinds.maps.stream())
          .map(one -> one.getClass().getSimpleName()).collect(Collectors.joining(" "));
    }
  }

  private final Replica<Kinds> replica = new Replica<>(TYPES, new Kinds(List.of(), List.of()));

  private static List<String> written() throws IOException {
    try (InputStream in = FormatTwoTest.class.getResourceAsStream("format-two.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
    }
  }

  @Test
  void theSnapshotOpens() throws IOException {
    byte[] snapshot = HexFormat.of().parseHex(written().get(3));

    replica.restore(snapshot);

    assertThat(replica.client().query(new Classes())).isEqualTo("ArrayList LinkedList Vector Stack"
        + " CopyOnWriteArrayList ArrayDeque ConcurrentLinkedDeque PriorityQueue LinkedHashSet"
        + " HashSet CopyOnWriteArraySet KeySetView TreeSet ConcurrentSkipListSet ArrayList"
        + " LinkedHashMap HashMap ConcurrentHashMap TreeMap ConcurrentSkipListMap LinkedHashMap");
    assertThat(replica.snapshot()).isEqualTo(snapshot);
  }

  @Test
  void theFormatHasNotChanged() throws IOException {
    SharedLog log = new SharedLog("n1", "n2");
    log.start("n1", replica);
    log.submit("n1", TYPES.encode(new Fill()));
    log.settle();
    log.note(new Note.Runs("n2", 2).encode());
    List<byte[]> now = new ArrayList<>(log.entries().stream().filter(SharedLog.Entry::isNote)
        .map(SharedLog.Entry::bytes).toList());
    now.add(replica.snapshot());

    assertThat(now.stream().map(HexFormat.of()::formatHex)).containsExactlyElementsOf(written());
  }
}
