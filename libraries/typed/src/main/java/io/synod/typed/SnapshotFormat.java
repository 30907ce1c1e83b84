package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.format.Feature;
import io.synod.api.model.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The bytes of a snapshot. Format 1 is a {@link ReplicatedState}, encoded like a command. Later
 * ones have 0, 0, their number, and a body: the active version, the {@link Agreement} if there is
 * one, and the state. A {@link SnapshotEncoder} writes the state of format 2, and with the full
 * {@link Repertoire} that of format 3.
 *
 * <p>Format 4 is that of {@link ExactEncoder}. Before the body it has the {@link Lineage}, whether
 * all collections come back modifiable, and the numbers of the shared objects. After the body it
 * has an estimate of the heap that the state needs.
 */
final class SnapshotFormat {
  private static final byte BASIC = 2;
  private static final byte FULL = 3;
  private static final byte EXACT = 4;
  private static final int HEADER = 3;
  /** Releases that lack format 4 read a snapshot into one array. */
  private static final long MAX_EARLIER_BYTES = Integer.MAX_VALUE - 8;

  private final Types<?> types;

  /**
   * A state in format 2 or 3.
   *
   * @param beyondContent the first thing that format 1 would lose
   */
  @SuppressWarnings("ArrayRecordComponent") // nobody compares it
  record Encoded(byte[] bytes, Optional<String> beyondContent) {}

  /** What can be read without the records of the application. */
  record Head(int version, Optional<Agreement> agreement) {}

  /**
   * The content of a snapshot.
   *
   * @param repertoire what the cluster has allowed at least, when it wrote the snapshot
   * @param heapBytes 0 if it is unknown
   */
  record Restored(ReplicatedState state, Optional<Agreement> agreement, Repertoire repertoire,
      Lineage lineage, long heapBytes) {}

  SnapshotFormat(Types<?> types) {
    this.types = types;
  }

  /** In format 3 only if it needs that, because consumers may have an earlier release. */
  Encoded encode(ReplicatedState state, Optional<Agreement> agreement, Repertoire allowed) {
    return types.use(codec -> {
      SnapshotEncoder out = new SnapshotEncoder(codec.forState(), state.version(), allowed);
      out.writeBytes(new byte[HEADER]);
      writeBody(out, state, agreement);
      out.requireNoViews().forEach(types::warnOnce);
      byte[] bytes = out.toBytes();
      bytes[HEADER - 1] = formatOf(out.used());
      return new Encoded(bytes, out.beyondContent());
    });
  }

  private static byte formatOf(Repertoire repertoire) {
    return repertoire == Repertoire.BASIC ? BASIC : FULL;
  }

  /** Writes a snapshot, and returns an estimate of the heap that its state needs, or 0. */
  interface Writer {
    long writeTo(OutputStream out) throws IOException;
  }

  /**
   * Does the part for which the state must stand still. Any thread may do the rest, which fails
   * unless the state could be restored.
   */
  Writer capture(ReplicatedState state, Optional<Agreement> agreement, Repertoire allowed,
      Lineage lineage, SnapshotEncoder.Orders orders) {
    Draft draft = types.use(codec -> {
      DraftEncoder out = lineage == Lineage.EARLIER
          ? new DraftEncoder(codec.forState(), state.version(), allowed)
          : new ExactEncoder(codec.forState(), state.version());
      writeBody(out.with(orders), state, agreement);
      out.requireNoViews().forEach(types::warnOnce);
      if (!Inspection.isComparing()) {
        out.changes().forEach(types::warnOnce);
      }
      return out.draft();
    });
    return stream -> {
      Output out = new Output(stream, Postponed.PIECE_BYTES);
      try {
        long heapBytes = types.use(codec -> lineage == Lineage.EARLIER
            ? finishNearest(codec, draft, allowed, out) : finishExact(codec, draft, lineage, out));
        out.flush();
        return heapBytes;
      } catch (RuntimeException e) {
        throw causeOf(e).orElseGet(() -> notRestorable(e));
      }
    };
  }

  /** Warns and returns nothing if only a copy of that state can be imported. */
  Optional<InputStream> ofImport(InitialEncoder.Original given, int level) {
    try {
      if (!Feature.EXACT_SNAPSHOTS.isIn(level)) {
        throw new IllegalStateException(Feature.EXACT_SNAPSHOTS.refusal("an exact import"));
      } else if (given.hasChanged(types)) {
        throw new IllegalStateException("the state was changed after the state machine got it");
      }
      Chunks bytes = new Chunks();
      capture(given.state(), Optional.empty(), Repertoire.FULL, Lineage.EXACT,
          SnapshotEncoder.Orders.IMPORTED).writeTo(bytes);
      return Optional.of(bytes.read());
    } catch (IOException | RuntimeException e) {
      Warnings.log("the import takes a copy, in which no two fields share an object, and each"
          + " collection has the kind of its field, because " + e.getMessage());
      return Optional.empty();
    }
  }

  private static long finishNearest(Codec codec, Draft draft, Repertoire allowed, Output out) {
    if (!OutlineTrial.passesWithStandIns(codec, draft)) {
      OutlineTrial.run(codec, draft, false);
    }
    out.writeBytes(new byte[] {0, 0, formatOf(allowed)});
    draft.writeNearest(codec, out);
    if (out.total() > MAX_EARLIER_BYTES) {
      throw new IllegalStateException(
          Feature.EXACT_SNAPSHOTS.refusal("a snapshot of " + out.total() + " bytes"));
    }
    return 0;
  }

  private long finishExact(Codec codec, Draft draft, Lineage lineage, Output out) {
    boolean modifiable =
        !OutlineTrial.passesWithStandIns(codec, draft) && needsChanges(codec, draft);
    out.writeBytes(new byte[] {0, 0, EXACT, (byte) lineage.ordinal()});
    out.writeBoolean(modifiable);
    int[] shared = draft.exact().orElseThrow().shared();
    out.writeVarInt(shared.length, true);
    for (int i = 0; i < shared.length; i++) {
      out.writeVarInt(shared[i] - (i == 0 ? 0 : shared[i - 1]), true);
    }
    long heapBytes = ValueEncoder.write(codec, draft, out);
    out.writeVarLong(heapBytes, true);
    return heapBytes;
  }

  /** Whether a constructor works only with the modifiable collections of earlier formats. */
  private boolean needsChanges(Codec codec, Draft draft) {
    try {
      OutlineTrial.run(codec, draft, false);
      return false;
    } catch (RuntimeException e) {
      OutlineTrial.run(codec, draft, true);
      types.warnOnce("the read-only collections of the state come back modifiable, because with"
          + " them " + e.getMessage() + ". Let a constructor change only a copy");
      return true;
    }
  }

  /** A failure of the stream itself. */
  private static Optional<IOException> causeOf(RuntimeException thrown) {
    return thrown instanceof KryoException && thrown.getCause() instanceof IOException cause
        ? Optional.of(cause) : Optional.empty();
  }

  private static IOException notRestorable(RuntimeException cause) {
    return new IOException(
        "the state could not be restored from this snapshot: " + cause.getMessage(), cause);
  }

  static void writeBody(SnapshotEncoder out, ReplicatedState state, Optional<Agreement> agreement) {
    out.writeVarInt(state.version(), true);
    out.writeBoolean(agreement.isPresent());
    agreement.ifPresent(known -> known.writeTo(out));
    try {
      out.object(state);
    } catch (KryoException e) {
      throw out.tooDeep(e);
    }
    requireActive(out.version(), state.version());
  }

  /** A release that supports only the active version must be able to read the snapshot. */
  static void requireActive(int needed, int active) {
    if (needed > active) {
      throw new IllegalStateException("the state contains something that version " + needed
          + " of the application has added, but version " + active
          + " is active: commands must check Context.version() before they use it");
    }
  }

  /**
   * Reads a snapshot of any format, without holding its bytes.
   *
   * @param first is called before any record is made. In format 1 the version is only the highest
   *     one that the content needs
   */
  Restored read(InputStream snapshot, Consumer<Head> first) throws IOException {
    PushbackInputStream stream = new PushbackInputStream(snapshot, HEADER);
    byte[] header = stream.readNBytes(HEADER);
    int format = Codec.format(header);
    // Only a snapshot can stop a replica in this way: any client can claim a format in a command.
    if (format > EXACT) {
      throw new IOException(Release.current().cannotRead("the typed state", format, EXACT));
    } else if (format < BASIC) {
      stream.unread(header);
      first.accept(new Head(Codec.version(header), Optional.empty()));
      return new Restored(ofFormatOne(stream.readAllBytes()), Optional.empty(), Repertoire.BASIC,
          Lineage.EARLIER, 0);
    }
    try {
      return types.use(
          codec -> read(new SnapshotDecoder(codec.forRestore(), stream), format, first));
    } catch (RuntimeException e) {
      throw causeOf(e).orElseThrow(() -> e);
    }
  }

  private static Restored read(SnapshotDecoder in, int format, Consumer<Head> first) {
    Lineage lineage = format == EXACT ? Lineage.values()[in.readByte()] : Lineage.EARLIER;
    if (format == EXACT) {
      boolean modifiable = in.readBoolean();
      IntStream.Builder shared = IntStream.builder();
      for (int left = in.size(), number = 0; left > 0; left--) {
        number += in.readVarInt(true);
        shared.add(number);
      }
      in.beExact(shared.build().toArray(), modifiable);
    }
    Head head = head(in);
    first.accept(head);
    ReplicatedState state = (ReplicatedState) in.object();
    long heapBytes = format == EXACT ? in.readVarLong(true) : 0;
    requireEnd(in);
    return new Restored(state, head.agreement(),
        format == BASIC ? Repertoire.BASIC : Repertoire.FULL, lineage, heapBytes);
  }

  private ReplicatedState ofFormatOne(byte[] snapshot) {
    return types.decode(ReplicatedState.class, snapshot, types.version());
  }

  /** For the result of {@link #encode}. */
  Head head(byte[] snapshot) throws IOException {
    int format = Codec.format(snapshot);
    if (format > FULL) {
      throw new IOException(Release.current().cannotRead("the typed state", format, FULL));
    }
    return format < BASIC ? new Head(Codec.version(snapshot), Optional.empty())
        : types.use(codec -> head(afterHeader(new Decoder(codec.forState(), snapshot))));
  }

  private static Head head(Decoder in) {
    return new Head(in.readVarInt(true),
        in.readBoolean() ? Optional.of(Agreement.readFrom(in)) : Optional.empty());
  }

  private static Decoder afterHeader(Decoder in) {
    in.setPosition(HEADER);
    return in;
  }

  static ReplicatedState readBody(Decoder in) {
    head(in);
    ReplicatedState state = (ReplicatedState) in.object();
    requireEnd(in);
    return state;
  }

  private static void requireEnd(Decoder in) {
    if (!in.isAtEnd()) {
      throw new IllegalArgumentException("more bytes follow the state");
    }
  }

  /** Restores a copy of the state, and throws if that fails or gives another state. */
  void requireRestorable(byte[] state, Optional<byte[]> inFormatOne) throws IOException {
    try {
      types.use(codec -> readBody(afterHeader(new TrialDecoder(codec.forState(), state))));
      inFormatOne.ifPresent(this::ofFormatOne);
    } catch (RuntimeException e) {
      throw notRestorable(e);
    }
  }
}
