package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.format.Feature;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Writes snapshots. Format 1 is a {@link ReplicatedState}, encoded like a command. Later ones have
 * 0, 0, their number, and a body: the active version, the agreement on the layout if there is one,
 * and the state. A {@link SnapshotEncoder} writes the state of format 2, and with all
 * {@link AllowedValues} that of format 3.
 *
 * <p>Format 4 is that of {@link ExactEncoder}. Before the body it has the {@link FormatHistory},
 * whether all collections come back modifiable, and the numbers of the shared objects. After the
 * body it has an estimate of the heap that the state needs.
 */
public final class SnapshotWriter {
  static final byte BASIC = 2;
  static final byte FULL = 3;
  static final byte EXACT = 4;
  static final int HEADER = 3;
  /** Releases that lack format 4 read a snapshot into one array. */
  private static final long MAX_EARLIER_BYTES = Integer.MAX_VALUE - 8;

  private final Codecs codecs;
  private final List<JdkAssumption> broken;

  /** The rest of a snapshot, for any thread. It fails unless the state could be restored. */
  public interface Captured {
    /** Returns an estimate of the heap that the state needs, or 0. */
    long writeTo(OutputStream out) throws IOException;
  }

  /** Warns if this JDK lacks something that snapshots rely on. */
  public SnapshotWriter(Codecs codecs) {
    this(codecs, JdkAssumption.BROKEN);
  }

  SnapshotWriter(Codecs codecs, List<JdkAssumption> broken) {
    this.codecs = codecs;
    this.broken = broken;
    broken.forEach(one -> codecs.warnOnce(one.failure()));
  }

  /** Encodes all at once. In format 3 only if it needs that, for consumers of earlier releases. */
  public byte[] encode(ReplicatedState state, Optional<byte[]> agreement) {
    return whole(state, agreement, AllowedValues.FULL).toBytes();
  }

  private SnapshotEncoder whole(
      ReplicatedState state, Optional<byte[]> agreement, AllowedValues allowed) {
    return codecs.use(codec -> {
      SnapshotEncoder out = new SnapshotEncoder(codec.forState(), state.version(), allowed);
      out.writeBytes(new byte[HEADER]);
      out.writeBytes(head(state, agreement));
      walk(out, state);
      out.getBuffer()[HEADER - 1] = formatOf(out.used());
      return out;
    });
  }

  private void walk(SnapshotEncoder out, ReplicatedState state) {
    out.broken = broken;
    out.state(state);
    out.views.requireNone(out.written.keySet(), out.kryo);
  }

  private static byte formatOf(AllowedValues allowed) {
    return allowed == AllowedValues.BASIC ? BASIC : FULL;
  }

  private static byte[] head(ReplicatedState state, Optional<byte[]> agreement) {
    Output out = new Output(HEADER, -1);
    out.writeVarInt(state.version(), true);
    out.writeBoolean(agreement.isPresent());
    agreement.ifPresent(out::writeBytes);
    return out.toBytes();
  }

  /**
   * For a state below level 5 without an agreement. Writes format 1, which release a8a64b76 reads,
   * as long as that loses nothing and no table is on disk. Otherwise format 2.
   *
   * @param besideOlderSynod whether a member may read only format 1
   */
  public SnapshotContent captureEarliest(
      ReplicatedState state, boolean besideOlderSynod, boolean hasDisk) {
    SnapshotEncoder whole = whole(state, Optional.empty(), AllowedValues.BASIC);
    Optional<String> loss = whole.beyondContent;
    if (besideOlderSynod && loss.isPresent()) {
      throw new IllegalStateException(
          loss.get() + ", and " + Feature.NOTES.refusal("a snapshot that keeps this"));
    }
    byte[] second = whole.toBytes();
    byte[] first = loss.isEmpty() && !hasDisk ? codecs.use(codec -> codec.encode(state)) : null;
    return out -> {
      try {
        codecs.use(codec -> {
          Decoder in = new TrialDecoder(codec.forState(), second);
          in.setPosition(HEADER + head(state, Optional.empty()).length);
          Object copy = in.object();
          return first == null ? copy
              : codec.decode(ReplicatedState.class, first, codecs.schema.version());
        });
      } catch (RuntimeException e) {
        throw notRestorable(e);
      }
      out.write(first == null ? second : first);
    };
  }

  /**
   * Does the part of a snapshot for which the state must stand still.
   *
   * @param warns whether to log what a restore would change
   */
  public Captured capture(ReplicatedState state, Optional<byte[]> agreement, AllowedValues allowed,
      FormatHistory history, boolean warns) {
    return capture(state, agreement, allowed, history, warns, SnapshotEncoder.Orders.KEPT);
  }

  Captured capture(ReplicatedState state, Optional<byte[]> agreement, AllowedValues allowed,
      FormatHistory history, boolean warns, SnapshotEncoder.Orders orders) {
    byte[] head = head(state, agreement);
    Draft draft = codecs.use(codec -> {
      DraftEncoder out = history == FormatHistory.EARLIER
          ? new DraftEncoder(codec.forState(), state.version(), allowed)
          : new ExactEncoder(codec.forState(), state.version());
      walk(out.with(orders), state);
      if (warns) {
        out.changes().forEach(codecs::warnOnce);
      }
      return out.draft();
    });
    return stream -> {
      Output out = new Output(stream, Postponed.PIECE_BYTES);
      try {
        long heapBytes = codecs.use(codec -> history == FormatHistory.EARLIER
            ? finishNearest(codec, draft, head, allowed, out)
            : finishExact(codec, draft, head, history, out));
        out.flush();
        return heapBytes;
      } catch (RuntimeException e) {
        throw causeOf(e).orElseGet(() -> notRestorable(e));
      }
    };
  }

  private static long finishNearest(
      Codec codec, Draft draft, byte[] head, AllowedValues allowed, Output out) {
    if (!OutlineDecoder.passesWithStandIns(codec, draft)) {
      OutlineDecoder.run(codec, draft, false);
    }
    out.writeBytes(new byte[] {0, 0, formatOf(allowed)});
    out.writeBytes(head);
    draft.writeNearest(codec, out);
    if (out.total() > MAX_EARLIER_BYTES) {
      throw new IllegalStateException(
          Feature.EXACT_SNAPSHOTS.refusal("a snapshot of " + out.total() + " bytes"));
    }
    return 0;
  }

  private long finishExact(
      Codec codec, Draft draft, byte[] head, FormatHistory history, Output out) {
    boolean modifiable =
        !OutlineDecoder.passesWithStandIns(codec, draft) && needsChanges(codec, draft);
    out.writeBytes(new byte[] {0, 0, EXACT, (byte) history.ordinal()});
    out.writeBoolean(modifiable);
    int[] shared = draft.shared().orElseThrow();
    out.writeVarInt(shared.length, true);
    for (int i = 0; i < shared.length; i++) {
      out.writeVarInt(shared[i] - (i == 0 ? 0 : shared[i - 1]), true);
    }
    out.writeBytes(head);
    long heapBytes = ValueEncoder.write(codec, draft, out);
    out.writeVarLong(heapBytes, true);
    return heapBytes;
  }

  /** Whether a constructor works only with the modifiable collections of earlier formats. */
  private boolean needsChanges(Codec codec, Draft draft) {
    try {
      OutlineDecoder.run(codec, draft, false);
      return false;
    } catch (RuntimeException e) {
      OutlineDecoder.run(codec, draft, true);
      codecs.warnOnce("the read-only collections of the state come back modifiable, because with"
          + " them " + e.getMessage() + ". Let a constructor change only a copy");
      return true;
    }
  }

  /** A failure of the stream itself. */
  static Optional<IOException> causeOf(RuntimeException thrown) {
    return thrown instanceof KryoException && thrown.getCause() instanceof IOException cause
        ? Optional.of(cause) : Optional.empty();
  }

  private static IOException notRestorable(RuntimeException cause) {
    return new IOException(
        "the state could not be restored from this snapshot: " + cause.getMessage(), cause);
  }

  /** A release that supports only the active version must be able to read the snapshot. */
  public static void requireActive(int needed, int active) {
    if (needed > active) {
      throw new IllegalStateException("the state contains something that version " + needed
          + " of the application has added, but version " + active
          + " is active: commands must check Context.version() before they use it");
    }
  }
}
