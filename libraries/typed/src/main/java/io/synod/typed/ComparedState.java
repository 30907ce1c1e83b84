package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.synod.api.format.Feature;
import io.synod.api.heap.HeapClaim;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Turns equal states into the same bytes. For that it builds the state a second time, except for
 * the immutable elements of large collections. It claims the heap for each step first, and throws
 * {@link HeapShortException} if it does not get it.
 */
final class ComparedState {
  /** Follows {@link CanonicalEncoder#FORM}, which earlier releases compare. */
  private static final int HASHED_FORM = 2;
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

  static LogicalState of(
      Types<?> types, ReplicatedState state, StateMachine.Context log, Supplier<HeapUse> heap) {
    boolean hashed = isHashed(log);
    View view = view(types, state, heap);
    return new LogicalState(
        types.version() + " (typed " + (hashed ? HASHED_FORM : CanonicalEncoder.FORM) + ")",
        stream -> {
          try (HeapClaim claim = new HeapClaim(heap)) {
            claim.add(view.bytesOfCopy());
            Encoder written = types.use(codec -> {
              Kryo kryo = codec.forState();
              Encoder out = hashed ? new Hashing(kryo, claim) : new Sorting(kryo, claim);
              out.object(SnapshotFormat.read(new Filling(kryo, view.draft())));
              return out;
            });
            stream.write(written.getBuffer(), 0, written.position());
          }
        });
  }

  private record View(Draft draft, long bytesOfCopy) {}

  /** Unlike in a snapshot, a collection that is a view of another one counts by its content. */
  private static View view(Types<?> types, ReplicatedState state, Supplier<HeapUse> heap) {
    try (HeapClaim claim = new HeapClaim(heap)) {
      return types.use(codec -> {
        Measuring out = new Measuring(codec.forState(), state.version(), claim);
        byte[] outline = SnapshotFormat.write(out, state, Optional.empty());
        return new View(
            new Draft(state.version(), outline, out.gaps()), out.bytesOfCopy + outline.length);
      });
    }
  }

  /** A buffer doubles when it is full, and its content is then there twice. */
  private static void claimGrowth(Encoder out, int required, HeapClaim claim) {
    int size = out.getBuffer().length;
    if (size - out.position() < required) {
      claim.add(2L * Math.max(size, required));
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
    protected boolean require(int required) {
      claimGrowth(this, required, claim);
      return super.require(required);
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
      countEntries(elements.size(), elements instanceof RandomAccess ? PLACE_BYTES : ENTRY_BYTES);
      super.elements(elements, element);
    }

    @Override
    void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
      countEntries(map.size(), ENTRY_BYTES);
      super.entries(map, key, value);
    }

    /** These are not postponed, so the copy does not share them. */
    @Override
    <T> void each(Collection<T> entries, Consumer<T> writer) {
      bytesOfCopy += entries.size() * OBJECT_BYTES;
      super.each(entries, writer);
    }

    private void countEntries(int entries, long bytesOfEach) {
      countObject();
      claim.add(entries * PLACE_BYTES);
      bytesOfCopy += entries * bytesOfEach;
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
    protected boolean require(int required) {
      claimGrowth(this, required, claim);
      return super.require(required);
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

  /** Reads an outline, and puts the postponed values themselves into their collections. */
  private static final class Filling extends SnapshotDecoder {
    private final Map<Integer, Postponed> postponed;

    Filling(Kryo kryo, Draft draft) {
      super(kryo, draft.outline());
      postponed = draft.contents().stream()
          .collect(Collectors.toMap(Draft.Content::position, Draft.Content::values));
    }

    @Override
    Object container(Supplier<Object> content) {
      Object read = content.get();
      // The size is the last byte of an empty one.
      Optional.ofNullable(postponed.remove(position() - 1)).ifPresent(all -> all.addTo(read));
      return read;
    }
  }

  /** Writes a hash for a large collection. That of a set is a sum, which needs no sorting. */
  private static final class Hashing extends Sorting {
    Hashing(Kryo kryo, HeapClaim claim) {
      super(kryo, claim);
    }

    @Override
    <T> void each(Collection<T> entries, Consumer<T> writer) {
      if (entries.size() < LARGE) {
        super.each(entries, writer);
        return;
      }
      writeVarInt(entries.size(), true);
      boolean ordered = !(entries instanceof Set<?>);
      MessageDigest digest = ContentHash.newDigest();
      BigInteger sum = BigInteger.ZERO;
      int start = position();
      for (T entry : entries) {
        writer.accept(entry);
        digest.update(getBuffer(), start, position() - start);
        setPosition(start);
        sum = ordered ? sum : sum.add(new BigInteger(1, digest.digest()));
      }
      block(ordered ? digest.digest() : sum.toByteArray());
    }
  }
}
