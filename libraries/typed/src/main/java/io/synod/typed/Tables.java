package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.format.QuickHash;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.storage.ContentHash;
import io.synod.typed.bytes.HeapBytes;
import io.synod.typed.bytes.Overlay;
import io.synod.typed.bytes.SortedBytes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The tables of one state, in one store. A stored key is the position of the table's field in one
 * byte, and then its {@link KeyCodec} form.
 */
final class Tables {
  /** The first byte of a stored value. */
  private static final byte AS_IN_COMMAND = 1;
  private static final byte AS_IN_SNAPSHOT = 2;

  private final List<Place> places = new ArrayList<>();
  private final Types<?> types;
  private final SortedBytes.Store store;
  private final boolean onDisk;
  private final Source source;
  private final Overlay ofCommand;
  private Access access = Access.READ;
  /** That of the last command. Before, entries come from a state that could hold them. */
  private Repertoire repertoire = Repertoire.FULL;
  private boolean used;
  /** The highest version of the application that an entry has needed since the last restore. */
  private int version = 1;

  /** What the code that runs may do. */
  enum Access { READ, PREPARE, WRITE }

  /** Where the entries come from: the state, which is initial or restored, or only the store. */
  enum Source { INITIAL, SNAPSHOT, STORE }

  /** Gives the tables of a state their places. */
  Tables(Types<?> types, Object state, Optional<SortedBytes.Store> disk, Source source) {
    this.source = source;
    this.types = types;
    this.store = disk.orElseGet(HeapBytes::new);
    this.onDisk = disk.isPresent();
    this.ofCommand = new Overlay(store);
    RecordComponent[] fields = types.state().getRecordComponents();
    for (int i = 0; i < fields.length; i++) {
      if (fields[i].getType() == Table.class) {
        ValueCodecs codecs = types.use(Codec::values);
        Place place = new Place(i, fields[i], codecs);
        places.add(place);
        Table<?, ?> table = (Table<?, ?>) RecordField.of(fields[i], codecs).held(state);
        Map<?, ?> entries = table.moveTo(place);
        if (source != Source.STORE) {
          fill(i, entries);
          table.stored().ifPresent(stored -> stored.moveTo(store::put));
        }
      } else {
        requireNoEntries(i, fields[i]);
      }
    }
  }

  /** Adds entries to the table in that field, outside of a command. */
  void fill(int field, Map<?, ?> entries) {
    Place place = places.stream().filter(one -> one.number == field).findFirst().orElseThrow();
    entries.forEach((key, value) -> {
      if (key == null || value == null) {
        throw new IllegalArgumentException(place.name + " contains null, which a table cannot:"
            + " remove that entry before the map becomes a table");
      }
      store.put(place.key(key), place.encode(value));
    });
  }

  /** Before a snapshot without files is imported: it may lack entries of the initial state. */
  void dropInitialEntries() {
    if (onDisk && source == Source.INITIAL) {
      List<byte[]> keys = new ArrayList<>();
      places.forEach(one -> store.scan(one.first(), one.end(), (key, value) -> keys.add(key)));
      keys.forEach(key -> store.put(key, null));
    }
  }

  static Object decode(AppKryo kryo, ValueCodec values, byte[] stored) {
    Decoder in = stored[0] == AS_IN_SNAPSHOT
        ? new SnapshotDecoder(kryo, stored) : new Decoder(kryo, stored);
    in.setPosition(1);
    return values.read(in);
  }

  /** Whether a command has run, even if it was rejected. */
  boolean wereUsed() {
    return used;
  }

  /** A map has the layout of a table, but a snapshot with files would leave it empty. */
  private void requireNoEntries(int number, RecordComponent field) {
    store.scan(first(number), first(number + 1), (key, value) -> {
      throw new IllegalStateException(types.state().getSimpleName() + "." + field.getName()
          + " is a table in the snapshot, whose entries this release would lose: make it a Table");
    });
  }

  private static byte[] first(int table) {
    return new byte[] {(byte) table};
  }

  /** The positions of their fields, as a short text. */
  String positions() {
    BitSet all = new BitSet();
    places.forEach(place -> all.set(place.number));
    return HexFormat.of().formatHex(all.toByteArray());
  }

  int version() {
    return version;
  }

  /** Runs a command. Its changes reach the store only if it returns. */
  <T> T change(Access allowed, Repertoire values, Supplier<T> command) {
    used = true;
    if (places.isEmpty()) {
      return command.get();
    }
    repertoire = values;
    int versionBefore = version;
    access = allowed;
    try {
      T result = command.get();
      if (allowed == Access.PREPARE) {
        version = versionBefore;
      } else {
        ofCommand.drain(0, store::put);
      }
      return result;
    } catch (RuntimeException e) {
      version = versionBefore;
      throw e;
    } finally {
      access = Access.READ;
      ofCommand.discard();
    }
  }

  /** Visits the entries of all tables as they are stored. */
  void forEachStored(BiConsumer<byte[], byte[]> each) {
    places.forEach(place -> store.scan(place.first(), place.end(), (key, value) -> {
      each.accept(key, value);
      return true;
    }));
  }

  /** Within a command that prepares: the rest of it sees these changes, but the store does not. */
  void tryOut(Runnable change) {
    access = Access.WRITE;
    try {
      change.run();
    } finally {
      access = Access.PREPARE;
    }
  }

  /** Writes the same bytes for equal tables in a view of the store. Any thread. */
  void writeCanonical(SortedBytes view, OutputStream stream, Lineage lineage) {
    Output out = new Output(stream);
    for (Place place : places) {
      long[] contentAndOrders = {0, 0};
      view.scan(place.first(), place.end(), (key, stored) -> types.use(codec -> {
        CanonicalEncoder value = new CanonicalEncoder(codec.forState(), lineage, false);
        byte[] bytes = place.write(value, AS_IN_COMMAND, place.decode(stored));
        out.writeBytes(key);
        out.writeBytes(bytes);
        contentAndOrders[0] += QuickHash.append(QuickHash.of(key), QuickHash.of(bytes));
        contentAndOrders[1] += value.orders();
        return true;
      }));
      if (lineage != Lineage.EARLIER && stream instanceof ContentHash.Parts parts) {
        parts.add(new ContentHash.Part(types.state().getSimpleName() + "." + place.name,
            contentAndOrders[0], contentAndOrders[1]));
      }
    }
    out.flush();
  }

  /** The part of the store that belongs to one table. */
  final class Place {
    private final int number;
    private final String name;
    private final int since;
    private final KeyCodec keys;
    private final ValueCodec keysAsValues;
    private final ValueCodec values;

    Place(int number, RecordComponent field, ValueCodecs codecs) {
      this.number = number;
      this.name = TypeLayout.name(field, field.getName());
      this.since = RecordSerializer.since(field);
      this.keys = KeyCodec.of(ValueCodecs.argument(field.getGenericType(), 0));
      this.keysAsValues = codecs.of(ValueCodecs.argument(field.getGenericType(), 0));
      this.values = codecs.of(ValueCodecs.argument(field.getGenericType(), 1));
    }

    String name() {
      return name;
    }

    boolean isOnDisk() {
      return onDisk;
    }

    /** Empty if an entry may need a later version of the application than that one. */
    Optional<StoredEntries> stored(int active) {
      if (onDisk || version > active) {
        return Optional.empty();
      }
      StoredEntries entries = new StoredEntries();
      store.scan(first(), end(), (key, value) -> {
        entries.add(key, value);
        return true;
      });
      return Optional.of(entries);
    }

    Optional<Object> get(Object key) {
      return Optional.ofNullable(ofCommand.get(key(key))).map(this::decode);
    }

    /** A null value deletes the key. */
    void put(Object key, Object value) {
      if (access == Access.READ) {
        throw new IllegalStateException("only a command may change the table " + name);
      } else if (access == Access.PREPARE) {
        throw new CommandRejectedException("prepare() may not change the table " + name
            + ", because the transaction can still abort: make the change in commit()");
      }
      ofCommand.put(key(key), value == null ? null : encode(value));
      if (value != null && version < types.version()) {
        version = Math.max(version, versionOf(key));
      }
    }

    private int versionOf(Object key) {
      return types.use(codec -> {
        Encoder out = new Encoder(codec.forState());
        out.uses(since);
        keysAsValues.write(out, key);
        return out.version();
      });
    }

    Map<Object, Object> scan(Optional<?> from, Optional<?> to, int limit) {
      Map<Object, Object> found = new LinkedHashMap<>();
      if (limit > 0) {
        ofCommand.scan(from.map(this::key).orElse(first()), to.map(this::key).orElse(end()),
            (key, value) -> {
              found.put(decodeKey(key), decode(value));
              return found.size() < limit;
            });
      }
      return found;
    }

    /** Takes stored entries of all tables, and passes those of this one on. */
    BiConsumer<byte[], byte[]> decoding(BiConsumer<Object, Object> each) {
      return (key, value) -> {
        if (key[0] == (byte) number) {
          Map.Entry<Object, Object> entry;
          try {
            entry = Map.entry(decodeKey(key), decode(value));
          } catch (KryoException e) {
            throw StateCopy.unreadable(e);
          }
          each.accept(entry.getKey(), entry.getValue());
        }
      };
    }

    private Object decodeKey(byte[] key) {
      return keys.reader().apply(ByteBuffer.wrap(key).position(1));
    }

    private byte[] first() {
      return Tables.first(number);
    }

    private byte[] end() {
      return Tables.first(number + 1);
    }

    private byte[] key(Object key) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      out.write(number);
      keys.writer().accept(out, Objects.requireNonNull(key, "a table has no null keys"));
      return out.toByteArray();
    }

    /** Collections keep their kinds as in the heap, unless no snapshot could restore them. */
    private byte[] encode(Object value) {
      return types.use(codec -> {
        try {
          SnapshotEncoder out = new SnapshotEncoder(codec.forState(), 1, repertoire, name);
          byte[] bytes = encode(out.with(SnapshotEncoder.Orders.FIXED), AS_IN_SNAPSHOT, value);
          out.changes().forEach(types::warnOnce);
          return bytes;
        } catch (IllegalArgumentException e) {
          byte[] bytes = encode(new Encoder(codec.forState(), repertoire), AS_IN_COMMAND, value);
          types.warnOnce("the table " + name + " gives the collections of a value the kinds of"
              + " their fields, because " + e.getMessage());
          return bytes;
        }
      });
    }

    private byte[] encode(Encoder out, byte form, Object value) {
      byte[] bytes = write(out, form, value);
      version = Math.max(version, out.version());
      return bytes;
    }

    private byte[] write(Encoder out, byte form, Object value) {
      out.writeByte(form);
      values.write(out, value);
      return out.toBytes();
    }

    private Object decode(byte[] value) {
      return types.use(codec -> Tables.decode(codec.forState(), values, value));
    }
  }
}
