package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.synod.api.format.Feature;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Turns a {@link Draft} into the same bytes for equal states. Nodes do so regularly, so it needs
 * little heap: it copies no immutable element of a large collection.
 */
final class ComparedState {
  /** Follows {@link CanonicalEncoder#FORM}, which earlier releases compare. */
  private static final int HASHED_FORM = 2;
  private static final int LARGE = 64;

  private ComparedState() {}

  /** The simulator passes null, and gets the first form. */
  static boolean isHashed(StateMachine.Context log) {
    return log != null && Feature.COMPARABLE_BYTES.isIn(log.logFormat());
  }

  static LogicalState of(Types<?> types, Draft state, StateMachine.Context log) {
    boolean hashed = isHashed(log);
    return new LogicalState(
        types.version() + " (typed " + (hashed ? HASHED_FORM : CanonicalEncoder.FORM) + ")",
        stream -> {
          Encoder written = types.use(codec -> {
            Kryo kryo = codec.forState();
            Encoder out = hashed ? new Hashing(kryo) : new CanonicalEncoder(kryo);
            out.object(SnapshotFormat.read(new Filling(kryo, state)));
            return out;
          });
          stream.write(written.getBuffer(), 0, written.position());
        });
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
  private static final class Hashing extends CanonicalEncoder {
    Hashing(Kryo kryo) {
      super(kryo);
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
