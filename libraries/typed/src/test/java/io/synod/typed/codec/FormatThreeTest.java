package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Never change the bytes: clusters have such snapshots on their disks. */
class FormatThreeTest {
  private static final Types<Shelf> TYPES =
      Types.of(1, Shelf.class).add(2, Box.class).add(3, Fill.class);
  private static final String WRITTEN = "00000301003501040202130067010102ffffffff0f0700016801ff"
      + "ffffff0f0100013600013609b20f010101360416020c220c040136040bfdffffff0f06020c04"
      + "0c220136030efeffffff0f02020c220c0401360817020c220e00000c040e0000";

  record Shelf(List<Object> things) {}

  record Box(String label) {}

  record Fill() implements Command<Shelf, Void> {
    @Override
    public Void apply(Shelf shelf, Context context) {
      Set<Object> unordered = new Unordered.Elements();
      Set<Integer> roomy = new HashSet<>(64);
      Set<Integer> reversed = new TreeSet<>(Comparator.reverseOrder());
      Map<Object, Object> entries = new Unordered.Entries();
      for (int number : List.of(17, 2)) {
        unordered.add(number);
        roomy.add(number);
        reversed.add(number);
        entries.put(number, "");
      }
      Collections.addAll(shelf.things,
          null, new Box(null), Optional.of(LocalDate.EPOCH), unordered, roomy, reversed, entries);
      return null;
    }
  }

  private final Replica<Shelf> replica = new Replica<>(TYPES, new Shelf(List.of())).inFormat(5);

  @Test
  void theSnapshotOpens() throws IOException {
    replica.restore(HexFormat.of().parseHex(WRITTEN));
    assertThat(replica.state().things).hasToString(
        "[null, Box[label=null], Optional[1970-01-01], [17, 2], [2, 17], [17, 2], {17=, 2=}]");
    assertThat(HexFormat.of().formatHex(replica.snapshot())).isEqualTo(WRITTEN);
  }

  @Test
  void theFormatHasNotChanged() throws IOException {
    replica.client().submit(new Fill());
    assertThat(HexFormat.of().formatHex(replica.snapshot())).isEqualTo(WRITTEN);
  }
}
