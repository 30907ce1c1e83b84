package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import io.synod.api.format.Feature;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads what {@link Encoder} wrote. Allocates at most a small multiple of the input's size. */
class Decoder extends Input {
  private static final int PIECE_BYTES = 64 << 10;
  private static final int LONGEST_MARK = 5;
  private static final int GROWTH = 8;
  private static final int FEW = 10;
  private static final int PARTS = 4093; // a prime, because the hashes of dates have gaps

  /** Null while a {@link SnapshotReader} reads what precedes the state. */
  AppKryo kryo;
  /** A command among the bytes is from a log of this format. */
  private int logFormat = Feature.HIGHEST_LEVEL;
  private AllowedValues allowed;
  private int version = 1;
  private int enumVersion = 1;
  private boolean leavesOut;
  private boolean hasLeftOut;
  /** The last one. A value is complete if this has not changed while it was read. */
  private Unknown unknown;
  private Object[] parts;

  Decoder(AppKryo kryo, byte[] bytes) {
    this(kryo, bytes, AllowedValues.FULL);
  }

  Decoder(AppKryo kryo, byte[] bytes, AllowedValues allowed) {
    super(bytes);
    this.kryo = kryo;
    this.allowed = allowed;
  }

  Decoder(AppKryo kryo, InputStream stream) {
    super(stream, PIECE_BYTES);
    this.kryo = kryo;
    this.allowed = AllowedValues.FULL;
  }

  /** Begins again with a copy of these bytes, which must fit into the buffer. */
  final Decoder restart(ByteBuffer bytes, int format, AllowedValues values) {
    reset();
    limit = bytes.remaining();
    bytes.get(buffer, 0, limit);
    logFormat = format;
    if (allowed != values) { // with G1, the store costs a fence
      allowed = values;
    }
    version = 1;
    enumVersion = 1;
    leavesOut = false;
    hasLeftOut = false;
    unknown = null;
    return this;
  }

  /** Reads an object of a registered type. */
  Object object() {
    Object value = kryo.readClassAndObject(this);
    if (value == null) {
      throw new KryoException("null");
    }
    return value;
  }

  /** Passes a field of a later version. It is decoded, because a known field may share a part. */
  final void leaveOut(ValueCodec field) {
    final boolean outer = leavesOut;
    final Unknown before = unknown;
    leavesOut = true;
    hasLeftOut = true;
    field.read(this);
    leavesOut = outer;
    unknown = before;
  }

  /** Stands in for a value that this release cannot make. Throws unless that is left out. */
  final Unknown unknown(String what) {
    if (!leavesOut) {
      throw new Unknown.NeededException(what);
    }
    unknown = new Unknown(what);
    return unknown;
  }

  /** The same for a record that the constructor of this release refuses. */
  final Unknown refused(RefusedByApplicationException refusal) {
    if (!leavesOut) {
      throw refusal;
    }
    return unknown("a value for which " + refusal.getMessage());
  }

  /** Null if there is none. */
  final Unknown lastUnknown() {
    return unknown;
  }

  /** Whether all has been known since {@link #lastUnknown} returned that. */
  @SuppressWarnings("ReferenceEquality") // equal ones may follow each other
  final boolean isCompleteSince(Unknown before) {
    return unknown == before;
  }

  String text() {
    int size = size();
    if (size > capacity) {
      return new String(bytes(size), StandardCharsets.UTF_8);
    }
    require(size);
    position += size;
    return new String(buffer, position - size, size, StandardCharsets.UTF_8);
  }

  Object shareable(ValueCodec codec) {
    return codec.reader().apply(this);
  }

  /** An equal part of a recent value, or else this one. */
  final <T> T part(T part) {
    return part(part, same -> same);
  }

  /** The part that a recent value has got for an equal key, or else a new one. */
  @SuppressWarnings("unchecked") // each type of key has one type of part
  final <K, T> T part(K key, Function<K, T> maker) {
    parts = parts == null ? new Object[2 * PARTS] : parts;
    int place = 2 * Math.floorMod(key.hashCode(), PARTS);
    if (!key.equals(parts[place])) {
      parts[place + 1] = maker.apply(key);
      parts[place] = key;
    }
    return (T) parts[place + 1];
  }

  byte[] array() {
    return block();
  }

  /** {@code fields} reads the content of the record, and creates it. */
  Object record(Supplier<Object> fields) {
    return fields.get();
  }

  /** The constructor of a record has got this value for a field. */
  void created(Object record, RecordField field, Object given) {}

  @SuppressWarnings("unchecked") // it is new and empty
  Object collection(Container kind, ValueCodec element) {
    final Unknown before = unknown;
    Collection<Object> elements = (Collection<Object>) create(kind);
    ValueCodec codec = takes(Encoder.WITH_NULLS) ? element.orNull() : element;
    int count = size();
    if (elements instanceof ArrayList<?> && count < FEW) {
      elements = new ArrayList<>(count); // as small as a copy that a command has made
    }
    for (int left = count; left > 0; left--) {
      Object next = codec.read(this);
      try {
        if (isCompleteSince(before)) {
          elements.add(next);
        }
      } catch (RuntimeException e) {
        refused(notComparable(next, e));
      }
    }
    filled(count, elements.size());
    return elements;
  }

  @SuppressWarnings("unchecked") // as above
  Object map(Container kind, ValueCodec key, ValueCodec value) {
    final Unknown before = unknown;
    Map<Object, Object> map = (Map<Object, Object>) create(kind);
    boolean nulls = takes(Encoder.WITH_NULLS);
    ValueCodec keys = nulls ? key.orNull() : key;
    ValueCodec values = nulls ? value.orNull() : value;
    int count = size();
    for (int left = count; left > 0; left--) {
      Object next = keys.read(this);
      Object mapped = values.read(this);
      try {
        if (isCompleteSince(before)) {
          map.put(next, mapped);
        }
      } catch (RuntimeException e) {
        refused(notComparable(next, e));
      }
    }
    if (hasLeftOut && map.size() < count && isCompleteSince(before)) {
      unknown("keys that differ only in a field"); // an entry would be lost
    }
    filled(count, map.size());
    return map;
  }

  private Object create(Container kind) {
    return takes(Encoder.WITH_COMPARATOR) ? kind.create(Comparators.read(this)) : kind.create();
  }

  /** Reads that mark, if it comes next in the place of a number of fields or elements. */
  final boolean takes(int mark) {
    if (inputStream != null) {
      optional(LONGEST_MARK); // or the buffer could move
    }
    int before = position;
    if (allowed == AllowedValues.FULL && readVarInt(true) == mark) {
      return true;
    }
    position = before;
    return false;
  }

  final void needs(AllowedValues needed) {
    if (!allowed.includes(needed)) {
      throw new KryoException("a later kind of value in log format " + logFormat);
    }
  }

  private static RefusedByApplicationException notComparable(Object key, RuntimeException thrown) {
    return new RefusedByApplicationException(
        "the comparison", key == null ? Void.class : key.getClass(), thrown);
  }

  /** A collection or map has this size after so many elements were added. */
  void filled(int elements, int size) {}

  byte[] block() {
    return bytes(size());
  }

  /** A stream may have fewer bytes than it claims, so the array grows as they arrive. */
  private byte[] bytes(int size) {
    if (size <= capacity) {
      return readBytes(size);
    }
    byte[] first = bytes(size / GROWTH);
    byte[] all = Arrays.copyOf(first, size);
    readBytes(all, first.length, size - first.length);
    return all;
  }

  /** Reads a number of bytes, or of elements, each of which has at least one byte. */
  int size() {
    int size = readVarInt(true);
    if (size < 0 || inputStream == null && size > limit - position) {
      throw new KryoException(size + " elements in " + (limit - position) + " bytes");
    }
    return size;
  }

  boolean isAtEnd() {
    return inputStream == null ? position == limit : end();
  }

  void usesExtension() {
    if (!Feature.TRANSACTION_EXTENSIONS.isIn(logFormat)) {
      throw new KryoException("an extension in log format " + logFormat);
    }
  }

  void uses(int since) {
    version = Math.max(version, since);
  }

  /** Kept apart, because earlier clients do not count it in the version of their requests. */
  final void usesEnum(int since) {
    enumVersion = Math.max(enumVersion, allowed == AllowedValues.REQUEST ? since : 1);
  }

  /** Whether what was read fits the version that the bytes claim, and the active one. */
  final boolean fits(int claimed, int active) {
    return version <= claimed && enumVersion <= active;
  }
}
