package io.synod.typed.codec;

import io.synod.api.format.Feature;
import io.synod.api.heap.HeapClaim;
import io.synod.api.heap.HeapShortException;
import io.synod.api.heap.HeapUse;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns equal states into the same bytes. For that it builds the state a second time, except for
 * the immutable elements of large collections, and if possible for these collections themselves.
 * It claims the heap for each step first, and throws {@link HeapShortException} if it does not get
 * it.
 */
public final class ComparedState {
  private final Codecs codecs;
  private final FormatHistory history;
  private final boolean hashes;
  private final Supplier<HeapUse> heap;
  private final Draft draft;

  /** Unlike in a snapshot, a collection that is a view of another one counts by its content. */
  public ComparedState(Codecs codecs, ReplicatedState state, FormatHistory history,
      StateMachine.Context log, Supplier<HeapUse> heap) {
    this.codecs = codecs;
    this.hashes = isHashed(log);
    this.history = hashes ? history : FormatHistory.EARLIER;
    this.heap = heap;
    try (HeapClaim claim = new HeapClaim(heap)) {
      draft = codecs.use(codec -> {
        DraftEncoder out = new DraftEncoder(codec.forState(), state.version(), AllowedValues.FULL);
        out.heap = claim;
        out.with(SnapshotEncoder.Orders.MARKED).state(state);
        return out.draft();
      });
    }
  }

  /** The simulator passes null, and gets the first form. */
  public static boolean isHashed(StateMachine.Context log) {
    return log != null && Feature.COMPARABLE_BYTES.isIn(log.logFormat());
  }

  public LogicalState view() {
    int form = hashes ? CanonicalEncoder.HASHED_FORM : CanonicalEncoder.FORM;
    return new LogicalState(codecs.schema.version() + " (typed " + form + ")", stream -> {
      if (!writes(stream, Optional.of(new StandIns()))) {
        writes(stream, Optional.empty());
      }
    });
  }

  /** False if the records of the application need the real collections, and no stand-ins. */
  private boolean writes(OutputStream stream, Optional<StandIns> standIns) throws IOException {
    try (HeapClaim claim = new HeapClaim(heap)) {
      CanonicalEncoder out;
      try {
        out = codecs.use(codec -> encode(codec.forState(), standIns, claim));
      } catch (RuntimeException | AssertionError e) {
        if (standIns.isEmpty() || e instanceof HeapShortException) {
          throw e;
        }
        return false;
      }
      if (!standIns.map(StandIns::areAllEncoded).orElse(true)) {
        return false;
      }
      stream.write(out.getBuffer(), 0, out.position());
      if (stream instanceof ContentHash.Parts parts) {
        out.parts.forEach(parts::add);
      }
      return true;
    }
  }

  private CanonicalEncoder encode(AppKryo kryo, Optional<StandIns> standIns, HeapClaim claim) {
    claim.add(draft.heapBytes());
    Object copy = new OutlineDecoder(kryo, draft, standIns, false, claim).object();
    standIns.ifPresent(StandIns::open);
    CanonicalEncoder out = new CanonicalEncoder(kryo, history, hashes);
    out.heap = claim;
    out.object(copy);
    return out;
  }
}
