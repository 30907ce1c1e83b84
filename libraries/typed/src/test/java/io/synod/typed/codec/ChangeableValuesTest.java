package io.synod.typed.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.synod.api.format.Feature;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A class of {@link Types#addValue} may be mutable. */
class ChangeableValuesTest {
  private static final Types<Seats> TYPES = Types.of(1, Seats.class).add(2, Row.class)
      .add(3, Take.class).addValue(4, BitSet.class, BitSet::toByteArray, BitSet::valueOf);

  record Row(BitSet taken) {}

  record Seats(BitSet direct, Row inRecord, List<BitSet> many, List<Row> rows) {
    List<BitSet> all() {
      return List.of(direct, inRecord.taken, many.get(0), rows.get(0).taken);
    }
  }

  record Take(int seat) implements Command<Seats, Void> {
    @Override
    public Void apply(Seats seats, Context context) {
      while (seats.rows.size() < 300) {
        seats.many.add(new BitSet());
        seats.rows.add(new Row(seats.many.get(seats.rows.size())));
      }
      seats.all().forEach(bits -> bits.set(seat));
      return null;
    }
  }

  static class Name {
    final String text = String.valueOf(1);
  }

  static final class CountingName extends Name {
    int uses;
  }

  record Named(Name name) {}

  private static Replica<Seats> empty(int level) {
    Seats none = new Seats(new BitSet(), new Row(new BitSet()), List.of(), List.of());
    return new Replica<>(TYPES, none).inFormat(level);
  }

  private static byte[] bytesOf(SnapshotContent content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    content.writeTo(out);
    return out.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 6})
  void aSnapshotAndAHashLackWhatLaterCommandsDo(int level) throws IOException {
    Replica<Seats> replica = empty(level);
    replica.client().submit(new Take(1));
    final byte[] compared = replica.logicalContent();
    SnapshotContent snapshot = replica.machine().snapshot();
    final SnapshotContent toCompare = replica.logicalState().content();

    replica.client().submit(new Take(2));

    Replica<Seats> restored = empty(level);
    restored.restore(bytesOf(snapshot));
    assertThat(restored.state().all()).allMatch(bits -> bits.toString().equals("{1}"));
    assertThat(bytesOf(toCompare)).isEqualTo(compared);
  }

  @Test
  void aSharedOneStaysShared() throws IOException {
    Replica<Seats> replica = empty(Feature.HIGHEST_LEVEL);
    replica.client().submit(new Take(1));

    replica.restore(replica.snapshot());

    Seats seats = replica.state();
    assertThat(seats.rows.get(7).taken).isSameAs(seats.many.get(7)).isNotSameAs(seats.many.get(8));
  }

  @Test
  void onlyWhatIsKnownToBeImmutableIsLeftToAnotherThread() {
    Immutables plain = new Immutables(Set.of(Name.class, StringValue.class, BitSet.class));
    assertThat(List.of(new Named(new Name()), StringValue.of("a"))).allMatch(plain::isImmutable);
    assertThat(plain.isImmutable(new Row(new BitSet()))).isFalse();

    assertThat(new Immutables(Set.of(Name.class, CountingName.class))
        .isImmutable(new Named(new CountingName()))).isFalse();
  }
}
