package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.bytes.HeapBytes;
import io.synod.typed.bytes.Overlay;
import io.synod.typed.bytes.SortedBytes;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.FormatHistory;
import io.synod.typed.codec.StoredEntries;
import io.synod.typed.codec.TableCodec;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The tables of one state, in one store. See {@link TableCodec} for their bytes. */
final class Tables {
  private final List<Place> places = new ArrayList<>();
  private final Types<?> types;
  private final SortedBytes.Store store;
  private final boolean onDisk;
  private final Source source;
  private final Overlay ofCommand;
  private Access access = Access.READ;
  /** Those of the last command. Before, entries come from a state that could hold them. */
  private AllowedValues allowedValues = AllowedValues.FULL;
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
        Place place = new Place(i);
        places.add(place);
        Table<?, ?> table = (Table<?, ?>) place.codec.tableIn(state);
        Map<?, ?> entries = table.moveTo(place);
        if (source != Source.STORE) {
          fill(i, entries);
          table.stored().moveTo(store::put);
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
        throw new IllegalArgumentException(place.name() + " contains null, which a table cannot:"
            + " remove that entry before the map becomes a table");
      }
      store.put(place.codec.encodeKey(key), place.codec.encode(value, allowedValues));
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
  <T> T change(Access allowed, AllowedValues values, Supplier<T> command) {
    used = true;
    if (places.isEmpty()) {
      return command.get();
    }
    allowedValues = values;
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
  void writeCanonical(SortedBytes view, OutputStream stream, FormatHistory history) {
    places.forEach(place -> place.codec.writeCanonical(view, stream, history));
  }

  /** The part of the store that belongs to one table. */
  final class Place {
    private final int number;
    private final TableCodec codec;

    Place(int number) {
      this.number = number;
      this.codec =
          new TableCodec(types.codecs(), number, needed -> version = Math.max(version, needed));
    }

    String name() {
      return codec.name();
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
      return Optional.ofNullable(ofCommand.get(codec.encodeKey(key))).map(codec::decode);
    }

    /** A null value deletes the key. */
    void put(Object key, Object value) {
      if (access == Access.READ) {
        throw new IllegalStateException("only a command may change the table " + name());
      } else if (access == Access.PREPARE) {
        throw new CommandRejectedException("prepare() may not change the table " + name()
            + ", because the transaction can still abort: make the change in commit()");
      }
      ofCommand.put(
          codec.encodeKey(key), value == null ? null : codec.encode(value, allowedValues));
      if (value != null && version < types.version()) {
        version = Math.max(version, codec.versionOf(key));
      }
    }

    Map<Object, Object> scan(Optional<?> from, Optional<?> to, int limit) {
      Map<Object, Object> found = new LinkedHashMap<>();
      if (limit > 0) {
        ofCommand.scan(from.map(codec::encodeKey).orElse(first()),
            to.map(codec::encodeKey).orElse(end()), (key, value) -> {
              found.put(codec.decodeKey(key), codec.decode(value));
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
            entry = Map.entry(codec.decodeKey(key), codec.decode(value));
          } catch (KryoException e) {
            throw StateCopy.unreadable(e);
          }
          each.accept(entry.getKey(), entry.getValue());
        }
      };
    }

    private byte[] first() {
      return Tables.first(number);
    }

    private byte[] end() {
      return Tables.first(number + 1);
    }
  }
}
