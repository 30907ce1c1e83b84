package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.api.model.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The bytes of a snapshot. Format 1 is a {@link ReplicatedState}, encoded like a command. Format 2
 * has 0, 0, 2, the active version, the {@link Agreement} if there is one, and then the state as
 * {@link SnapshotEncoder} writes it. Format 3 is the same with the full {@link Repertoire}.
 */
final class SnapshotFormat {
  private static final byte BASIC = 2;
  private static final byte FULL = 3;
  private static final int HEADER = 3;

  private final Types<?> types;

  /**
   * A state in format 2 or 3.
   *
   * @param beyondContent the first thing that format 1 would lose
   */
  record Encoded(byte[] bytes, Optional<String> beyondContent) {}

  /** What can be read without the records of the application. */
  record Head(int version, Optional<Agreement> agreement) {}

  SnapshotFormat(Types<?> types) {
    this.types = types;
  }

  /** In format 3 only if it needs that, because consumers may have an earlier release. */
  Encoded encode(ReplicatedState state, Optional<Agreement> agreement, Repertoire allowed) {
    return types.use(codec -> {
      SnapshotEncoder out = new SnapshotEncoder(codec.forState(), state.version(), allowed);
      byte[] bytes = write(out, state, agreement);
      out.requireNoViews();
      bytes[HEADER - 1] = formatOf(out.used());
      return new Encoded(bytes, out.beyondContent());
    });
  }

  /** Does only the part of {@link #encode} for which the state must stand still. */
  Draft draft(ReplicatedState state, Optional<Agreement> agreement, Repertoire allowed) {
    return types.use(codec -> {
      DraftEncoder out = new DraftEncoder(codec.forState(), state.version(), allowed);
      byte[] outline = write(out.with(SnapshotEncoder.Orders.KEPT), state, agreement);
      out.requireNoViews();
      return new Draft(state.version(), outline, out.gaps());
    });
  }

  private static byte formatOf(Repertoire repertoire) {
    return repertoire == Repertoire.BASIC ? BASIC : FULL;
  }

  /** What the cluster has allowed at least, when it wrote that snapshot. */
  static Repertoire repertoireOf(byte[] snapshot) {
    return Codec.format(snapshot) == FULL ? Repertoire.FULL : Repertoire.BASIC;
  }

  static byte[] write(
      SnapshotEncoder out, ReplicatedState state, Optional<Agreement> agreement) {
    out.writeBytes(new byte[] {0, 0, formatOf(out.allowed())});
    out.writeVarInt(state.version(), true);
    out.writeBoolean(agreement.isPresent());
    agreement.ifPresent(known -> known.writeTo(out));
    try {
      out.object(state);
    } catch (KryoException e) {
      throw out.tooDeep(e);
    }
    requireActive(out.version(), state.version());
    return out.toBytes();
  }

  /** Writes the snapshot, unless the state could not be restored from it. */
  void finish(Draft draft, OutputStream out) throws IOException {
    if (types.use(codec -> OutlineTrial.passes(codec, draft))) {
      draft.writeTo(types, out);
    } else {
      byte[] whole = bytes(draft);
      requireRestorable(whole, Optional.empty());
      out.write(whole);
    }
  }

  private byte[] bytes(Draft draft) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    draft.writeTo(types, out);
    return out.toByteArray();
  }

  /** A release that supports only the active version must be able to read the snapshot. */
  static void requireActive(int needed, int active) {
    if (needed > active) {
      throw new IllegalStateException("the state contains something that version " + needed
          + " of the application has added, but version " + active
          + " is active: commands must check Context.version() before they use it");
    }
  }

  /** In format 1 the version is only the highest one that the content needs. */
  Head head(byte[] snapshot) throws IOException {
    int format = Codec.format(snapshot);
    // Only a snapshot can stop a replica in this way: any client can claim a format in a command.
    if (format > FULL) {
      throw new IOException(Release.current().cannotRead("the typed state", format, FULL));
    }
    return format < BASIC ? new Head(Codec.version(snapshot), Optional.empty())
        : types.use(codec -> head(new Decoder(codec.forState(), snapshot)));
  }

  private static Head head(Decoder in) {
    in.setPosition(HEADER);
    return new Head(in.readVarInt(true),
        in.readBoolean() ? Optional.of(Agreement.readFrom(in)) : Optional.empty());
  }

  ReplicatedState decode(byte[] snapshot) {
    return Codec.format(snapshot) < BASIC
        ? types.decode(ReplicatedState.class, snapshot, types.version())
        : decode(snapshot, SnapshotDecoder::new);
  }

  private ReplicatedState decode(byte[] snapshot, BiFunction<Kryo, byte[], Decoder> decoder) {
    return types.use(codec -> read(decoder.apply(codec.forState(), snapshot)));
  }

  /** Reads a whole snapshot in format 2 or 3. */
  static ReplicatedState read(Decoder in) {
    head(in);
    ReplicatedState state = (ReplicatedState) in.object();
    if (!in.isAtEnd()) {
      throw new IllegalArgumentException("more bytes follow the state");
    }
    return state;
  }

  /** Restores a copy of the state, and throws if that fails or gives another state. */
  void requireRestorable(byte[] state, Optional<byte[]> inFormatOne) throws IOException {
    try {
      decode(state, TrialDecoder::new);
      inFormatOne.ifPresent(this::decode);
    } catch (RuntimeException e) {
      throw new IOException("the state could not be restored from this snapshot: "
          + e.getMessage(), e);
    }
  }
}
