package io.synod.typed;

import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.typed.bytes.EntryStream;
import io.synod.typed.codec.ReplicatedState;
import io.synod.typed.codec.SnapshotReader;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads a whole typed state at one position of the log, for a consumer that follows from there:
 *
 * <pre>{@code
 * Position position = StateCopy.of(Inventory.TYPES)
 *     .table(Inventory::free, (item, count) -> index.put(item, count))
 *     .read(client::readLog);
 * }</pre>
 *
 * <p>Tables on disk arrive in pages, and may be larger than the heap. What the replica has in its
 * heap must fit into that of the consumer, too. Immutable; any thread may call.
 *
 * @param <S> the state
 */
public final class StateCopy<S> {
  private static final int MAGIC = 0x53545331; // STS1

  private final Types<S> types;
  private final Consumer<S> fields;
  private final List<Wanted<S>> tables;

  private record Wanted<S>(
      Function<S, ? extends Table<?, ?>> field, BiConsumer<Object, Object> each) {}

  /** The state record, and the types that can read it and its tables. */
  private record Fields<S>(Types<S> types, S state) {}

  private StateCopy(Types<S> types, Consumer<S> fields, List<Wanted<S>> tables) {
    this.types = types;
    this.fields = fields;
    this.tables = tables;
  }

  /** A copy that passes nothing on yet. */
  public static <S> StateCopy<S> of(Types<S> types) {
    return new StateCopy<>(types, state -> {}, List.of());
  }

  /** Also passes the state record on, before any entry. Its tables cannot be used. */
  public StateCopy<S> fields(Consumer<? super S> receiver) {
    return new StateCopy<>(types, fields.andThen(receiver), tables);
  }

  /** Also passes each entry of that table on, in the order of the keys. */
  @SuppressWarnings("unchecked") // the codecs are those of the declared types
  public <K, V> StateCopy<S> table(
      Function<S, Table<K, V>> field, BiConsumer<? super K, ? super V> each) {
    List<Wanted<S>> more = new ArrayList<>(tables);
    more.add(new Wanted<>(field, (BiConsumer<Object, Object>) each));
    return new StateCopy<>(types, fields, List.copyOf(more));
  }

  /**
   * Blocks, and calls the receivers on this thread. Returns the position from which the log has
   * exactly the commands that the copy lacks.
   *
   * @throws IOException as a {@link StateStream} does: discard what the receivers have got
   * @throws IllegalArgumentException if the state is not of these types, or needs a record or a
   *     constant that they lack. Fields of later versions are left out
   */
  public Position read(StateStream.Source source) throws IOException {
    try (StateStream in = StateStream.open(source)) {
      readFrom(in);
      return in.position();
    }
  }

  /** The same from a stream that the caller has opened, and closes. */
  public void readFrom(InputStream in) throws IOException {
    Fields<S> read = readFields(in);
    S state = read.state;
    fields.accept(state);
    Tables inHeap = new Tables(read.types, state, Optional.empty(), Tables.Source.SNAPSHOT);
    List<BiConsumer<byte[], byte[]>> receivers = tables.stream()
        .map(wanted -> wanted.field.apply(state).place().decoding(wanted.each)).toList();
    BiConsumer<byte[], byte[]> all =
        (key, value) -> receivers.forEach(receiver -> receiver.accept(key, value));
    inHeap.forEachStored(all);
    while (!receivers.isEmpty()) {
      Optional<byte[]> key = EntryStream.readBlock(in);
      if (key.isEmpty()) {
        return;
      }
      all.accept(key.get(), EntryStream.readBlock(in).orElseThrow(EOFException::new));
    }
  }

  private Fields<S> readFields(InputStream in) throws IOException {
    if (new DataInputStream(in).readInt() != MAGIC) {
      throw new IllegalArgumentException("this is no typed state that this release can read:"
          + " check the cluster and the group, or upgrade Synod at the consumer");
    }
    byte[] snapshot = EntryStream.readBlock(in).orElseThrow(EOFException::new);
    try {
      SnapshotReader reader = new SnapshotReader(new ByteArrayInputStream(snapshot));
      Types<S> reading = reader.agreement(Agreement::readFrom).map(Agreement::layout)
          .map(types::reading).orElse(types);
      if (reader.version() > reading.version()) {
        throw new IllegalArgumentException(
            "version " + reader.version() + " of the application is active");
      }
      ReplicatedState state = reader.state(reading.codecs()).state();
      return new Fields<>(reading, types.state().cast(state.state()));
    } catch (IOException | RuntimeException e) {
      throw unreadable(e);
    }
  }

  static IllegalArgumentException unreadable(Exception cause) {
    return new IllegalArgumentException("the state cannot be read (" + cause.getMessage()
        + "): give the consumer the types and the release of the nodes", cause);
  }

  /** What a replica sends of its heap. An {@link EntryStream} of the tables on disk follows. */
  static InputStream streamOf(byte[] snapshot) {
    byte[] head =
        ByteBuffer.allocate(2 * Integer.BYTES).putInt(MAGIC).putInt(snapshot.length).array();
    return new SequenceInputStream(
        new ByteArrayInputStream(head), new ByteArrayInputStream(snapshot));
  }
}
