package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.synod.api.format.Feature;
import io.synod.api.format.QuickHash;
import io.synod.api.heap.HeapClaim;
import io.synod.api.heap.HeapShortException;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Turns equal states into the same bytes. For that it builds the state a second time, except for
 * the immutable elements of large collections, and if possible for these collections themselves.
 * It claims the heap for each step first, and throws {@link HeapShortException} if it does not get
 * it.
 */
final class ComparedState {
  /** Above {@link CanonicalEncoder#FORM}, which earlier releases compare; rises like that. */
  private static final int HASHED_FORM = 4;
  private static final int LARGE = 64;
  /** The node of a set or map, and its place in a table that grows. */
  private static final long ENTRY_BYTES = 64;
  /** A place in an array that grows. */
  private static final long PLACE_BYTES = 16;
  /** A small object: a record, a string, an empty collection, or the note that one was written. */
  private static final long OBJECT_BYTES = 48;

  private ComparedState() {}

  /** The simulator passes null, and gets the first form. */
  static boolean isHashed(StateMachine.Context log) {
    return log != null && Feature.COMPARABLE_BYTES.isIn(log.logFormat());
  }

  static LogicalState of(Types<?> types, ReplicatedState state, Lineage lineage,
      StateMachine.Context log, Supplier<HeapUse> heap) {
    boolean hashed = isHashed(log);
    View view = view(types, state, lineage, heap);
    return new LogicalState(
        types.version() + " (typed " + (hashed ? HASHED_FORM : CanonicalEncoder.FORM) + ")",
        stream -> {
          if (!writes(stream, heap, claim -> withStandIns(types, view, hashed, claim))) {
            writes(stream, heap,
                claim -> Optional.of(encode(types, view, hashed, claim, Optional.empty())));
          }
        });
  }

  /** Keeps the claim until the bytes are written, if the attempt has any. */
  private static boolean writes(OutputStream stream, Supplier<HeapUse> heap,
      Function<HeapClaim, Optional<Encoder>> attempt) throws IOException {
    try (HeapClaim claim = new HeapClaim(heap)) {
      Optional<Encoder> written = attempt.apply(claim);
      if (written.isPresent()) {
        stream.write(written.get().getBuffer(), 0, written.get().position());
        if (stream instanceof ContentHash.Parts parts && written.get() instanceof Hashing out) {
          out.parts.forEach(parts::add);
        }
      }
      return written.isPresent();
    }
  }

  /** Empty if the records of the application need the real collections. */
  private static Optional<Encoder> withStandIns(
      Types<?> types, View view, boolean hashed, HeapClaim claim) {
    StandIns standIns = new StandIns();
    try {
      Encoder written = encode(types, view, hashed, claim, Optional.of(standIns));
      return standIns.areAllEncoded() ? Optional.of(written) : Optional.empty();
    } catch (HeapShortException e) {
      throw e;
    } catch (RuntimeException | AssertionError e) {
      return Optional.empty();
    }
  }

  private static Encoder encode(
      Types<?> types, View view, boolean hashed, HeapClaim claim, Optional<StandIns> standIns) {
    claim.add(view.bytesOfCopy());
    return types.use(codec -> {
      Kryo kryo = codec.forState();
      Object copy = SnapshotFormat.readBody(new Filling(kryo, view.draft(), standIns, claim));
      standIns.ifPresent(StandIns::open);
      Encoder out = hashed ? new Hashing(kryo, claim, view.lineage()) : new Sorting(kryo, claim);
      out.object(copy);
      return out;
    });
  }

  private static long bytesOfEntry(Object container) {
    return container instanceof RandomAccess ? PLACE_BYTES : ENTRY_BYTES;
  }

  /** {@code bytesOfCopy} does not count the postponed collections. */
  private record View(Draft draft, Lineage lineage, long bytesOfCopy) {}

  /** Unlike in a snapshot, a collection that is a view of another one counts by its content. */
  private static View view(
      Types<?> types, ReplicatedState state, Lineage lineage, Supplier<HeapUse> heap) {
    try (HeapClaim claim = new HeapClaim(heap)) {
      return types.use(codec -> {
        Measuring out = new Measuring(codec.forState(), state.version(), claim);
        SnapshotFormat.writeBody(out.with(SnapshotEncoder.Orders.MARKED), state, Optional.empty());
        Draft draft = out.draft();
        return new View(draft, lineage, out.bytesOfCopy + draft.outline().size());
      });
    }
  }

  /** Claims the heap for a draft, and estimates that for the objects of the copy. */
  private static final class Measuring extends DraftEncoder {
    private final HeapClaim claim;
    private long bytesOfCopy;

    Measuring(Kryo kryo, int active, HeapClaim claim) {
      super(kryo, active, Repertoire.FULL);
      this.claim = claim;
    }

    @Override
    void growing(long bytes) {
      claim.add(bytes);
    }

    @Override
    void record(Object record, Runnable fields) {
      countObject();
      super.record(record, fields);
    }

    @Override
    void array(byte[] bytes) {
      countObject();
      super.array(bytes);
    }

    @Override
    void field(RecordField field, Object value) {
      bytesOfCopy += OBJECT_BYTES;
      super.field(field, value);
    }

    @Override
    void elements(Collection<?> elements, ValueCodec element) {
      countEntries(elements.size());
      super.elements(elements, element);
    }

    @Override
    void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
      countEntries(map.size());
      super.entries(map, key, value);
    }

    /** These are not postponed, so the copy does not share them. */
    @Override
    <T> void each(Collection<T> entries, Consumer<T> writer) {
      bytesOfCopy += entries.size() * (OBJECT_BYTES + bytesOfEntry(entries));
      super.each(entries, writer);
    }

    private void countEntries(int entries) {
      countObject();
      claim.add(entries * PLACE_BYTES);
    }

    private void countObject() {
      claim.add(OBJECT_BYTES);
      bytesOfCopy += OBJECT_BYTES;
    }
  }

  /** Writes the first form, and claims the heap for it. */
  private static class Sorting extends CanonicalEncoder {
    private final HeapClaim claim;

    Sorting(Kryo kryo, HeapClaim claim) {
      super(kryo);
      this.claim = claim;
    }

    @Override
    void growing(long bytes) {
      claim.add(bytes);
    }

    @Override
    void copying(int bytes) {
      claim.add(OBJECT_BYTES + bytes);
    }

    @Override
    void dropped(int copies, int bytes) {
      claim.subtract(copies * OBJECT_BYTES + bytes);
    }
  }

  /** Reads an outline, and gives the postponed values to their collections, or to stand-ins. */
  private static final class Filling extends SnapshotDecoder {
    private final Gaps.Cursor gaps;
    private final Optional<StandIns> standIns;
    private final HeapClaim claim;

    Filling(Kryo kryo, Draft draft, Optional<StandIns> standIns, HeapClaim claim) {
      super(kryo, draft.outline().read());
      this.gaps = draft.gaps().cursor();
      this.standIns = standIns;
      this.claim = claim;
    }

    /** A linked list gets no stand-in, because {@link Undeclared} knows it by its class. */
    @Override
    Object container(Supplier<Object> content, UnaryOperator<Object> finish) {
      Object read = content.get();
      if (!(gaps.endingAt(total()) instanceof Draft.Content postponed)) {
        return read;
      }
      Postponed values = postponed.values();
      if (standIns.isPresent() && !(read instanceof LinkedList<?>)) {
        return standIns.get().of(read, values);
      }
      claim.add(values.size() * bytesOfEntry(read));
      values.addTo(read);
      return read;
    }
  }

  /**
   * Writes a hash for a large collection. A set then needs no sorting. Each field of the state also
   * becomes a part, with the orders that the bytes do not show.
   */
  private static final class Hashing extends Sorting {
    private final List<ContentHash.Part> parts = new ArrayList<>();
    private final Lineage lineage;
    private Object ownField;

    Hashing(Kryo kryo, HeapClaim claim, Lineage lineage) {
      super(kryo, claim);
      this.lineage = lineage;
      Wrappers wrappers = new Wrappers();
      compareOrderOf(container -> (lineage == Lineage.EXACT || container == ownField)
          && wrappers.hasChosenOrder(container));
    }

    @Override
    void field(RecordField field, Object value) {
      if (lineage == Lineage.EARLIER || kryo().getDepth() != Codec.DEPTH_OF_STATE) {
        super.field(field, value);
        return;
      }
      ownField = value;
      int start = position();
      super.field(field, value);
      parts.add(new ContentHash.Part(
          field.name(), QuickHash.of(getBuffer(), start, position()), takeOrders()));
    }

    @Override
    <T> void each(Collection<T> entries, Consumer<T> writer) {
      if (entries.size() < LARGE) {
        super.each(entries, writer);
        return;
      }
      writeVarInt(entries.size(), true);
      boolean comparesOrder = isOrdered();
      long sequence = 0;
      long sum = 0;
      int start = position();
      for (T entry : entries) {
        writer.accept(entry);
        long one = QuickHash.of(getBuffer(), start, position());
        sequence = QuickHash.append(sequence, one);
        sum += one;
        setPosition(start);
      }
      writeLong(entries instanceof Set<?> ? sum : sequence);
      addOrder(comparesOrder ? sequence : 0);
    }
  }
}
