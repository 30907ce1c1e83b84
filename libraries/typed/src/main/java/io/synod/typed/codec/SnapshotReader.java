package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import io.synod.api.model.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reads a snapshot of any format of {@link SnapshotWriter}, without holding its bytes. Call
 * {@link #agreement} and then {@link #state}: the agreement tells which types can read the state.
 */
public final class SnapshotReader {
  private final PushbackInputStream stream;
  private final SnapshotDecoder in;
  private final int format;
  private final FormatHistory history;
  private final int version;

  /**
   * The content of a snapshot.
   *
   * @param allowed what the cluster has allowed at least, when it wrote the snapshot
   * @param heapBytes 0 if it is unknown
   */
  public record Restored(
      ReplicatedState state, AllowedValues allowed, FormatHistory history, long heapBytes) {}

  public SnapshotReader(InputStream snapshot) throws IOException {
    stream = new PushbackInputStream(snapshot, SnapshotWriter.HEADER);
    in = new SnapshotDecoder(null, stream);
    byte[] header = stream.readNBytes(SnapshotWriter.HEADER);
    format = formatOf(header);
    // Only a snapshot can stop a replica in this way: any client can claim a format in a command.
    if (format > SnapshotWriter.EXACT) {
      throw new IOException(
          Release.current().cannotRead("the typed state", format, SnapshotWriter.EXACT));
    } else if (format < SnapshotWriter.BASIC) {
      stream.unread(header);
    }
    history = format == SnapshotWriter.EXACT ? beginExact() : FormatHistory.EARLIER;
    version = format < SnapshotWriter.BASIC ? Codec.version(header) : in.readVarInt(true);
  }

  /** The format that a snapshot with these first bytes claims to have. */
  public static int formatOf(byte[] header) {
    return header.length < SnapshotWriter.HEADER || Codec.version(header) != 0
        ? 1 : header[SnapshotWriter.HEADER - 1] & 0xff;
  }

  private FormatHistory beginExact() {
    final FormatHistory read = FormatHistory.values()[in.readByte()];
    boolean modifiable = in.readBoolean();
    IntStream.Builder shared = IntStream.builder();
    for (int left = in.size(), number = 0; left > 0; left--) {
      number += in.readVarInt(true);
      shared.add(number);
    }
    in.beExact(shared.build().toArray(), modifiable);
    return read;
  }

  /** The active version. In format 1 it is only the highest one that the content needs. */
  public int version() {
    return version;
  }

  public <A> Optional<A> agreement(Function<Input, A> reader) {
    return format >= SnapshotWriter.BASIC && in.readBoolean()
        ? Optional.of(reader.apply(in)) : Optional.empty();
  }

  public Restored state(Codecs codecs) throws IOException {
    byte[] plain = format < SnapshotWriter.BASIC ? stream.readAllBytes() : null;
    return codecs.use(codec -> {
      if (plain != null) {
        return new Restored(codec.decode(ReplicatedState.class, plain, codecs.schema.version()),
            AllowedValues.BASIC, history, 0);
      }
      in.kryo = codec.forRestore();
      ReplicatedState state = (ReplicatedState) in.object();
      long heapBytes = format == SnapshotWriter.EXACT ? in.readVarLong(true) : 0;
      if (!in.isAtEnd()) {
        throw new IllegalArgumentException("more bytes follow the state");
      }
      return new Restored(state,
          format == SnapshotWriter.BASIC ? AllowedValues.BASIC : AllowedValues.FULL, history,
          heapBytes);
    });
  }

  /** What to throw for an exception during a restore. */
  public static IOException failure(RuntimeException e) {
    return SnapshotWriter.causeOf(e).orElseGet(() -> new IOException("cannot read the snapshot: "
        + e.getMessage()
        + (e.getCause() instanceof KryoException cause ? ": " + cause.getMessage() : ""), e));
  }
}
