package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The bytes of one object, and the highest version of the application that it needs. This class
 * writes only the content, in version 1 of the encoding.
 */
class Encoder extends Output {
  private static final int FIRST_BYTES = 256;
  private static final int KEPT_BYTES = 16 << 10;

  private final Kryo kryo;
  private int fieldsUpTo = Integer.MAX_VALUE;
  private int version = 1;

  Encoder(Kryo kryo) {
    super(FIRST_BYTES, -1);
    this.kryo = kryo;
  }

  /** Begins again, and leaves out the fields that later versions than {@code active} have added. */
  final Encoder restart(int active) {
    reset();
    fieldsUpTo = active;
    version = 1;
    return this;
  }

  /** The bytes. A large buffer is not kept for the next object. */
  final byte[] take() {
    byte[] bytes = toBytes();
    if (buffer.length > KEPT_BYTES) {
      setBuffer(new byte[FIRST_BYTES], -1);
    }
    return bytes;
  }

  /** Writes an object of a registered type with its number. */
  final void object(Object value) {
    kryo.writeClassAndObject(this, value);
  }

  final void block(byte[] bytes) {
    writeVarInt(bytes.length, true);
    writeBytes(bytes);
  }

  void text(String text) {
    block(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Also keeps half of a surrogate pair, which UTF-8 lacks; returns whether there is one. */
  final boolean wholeText(String text) {
    boolean broken = hasHalfAPair(text);
    writeBoolean(broken);
    if (broken) {
      writeVarInt(text.length(), true);
      text.chars().forEach(one -> writeChar((char) one));
    } else {
      block(text.getBytes(StandardCharsets.UTF_8));
    }
    return broken;
  }

  private static boolean hasHalfAPair(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return text.codePoints().anyMatch(one -> Character.getType(one) == Character.SURROGATE);
      }
    }
    return false;
  }

  void array(byte[] bytes) {
    block(bytes);
  }

  /** {@code fields} writes the content of the record. */
  void record(Object record, Runnable fields) {
    fields.run();
  }

  /** The value of a field. */
  Object valueOf(RecordField field, Object record) {
    return field.answer(record);
  }

  void field(RecordField field, Object value) {
    uses(field.since());
    field.codec().write(this, value);
  }

  /** Whether a field at the end of a record is left out if it has this value. */
  final boolean omits(RecordField field, Object value) {
    return field.since() > fieldsUpTo || omitsEmpty(field) && field.codec().isEmpty(value);
  }

  /** Whether a field at the end of a record is left out if it is empty. */
  boolean omitsEmpty(RecordField field) {
    return true;
  }

  void collection(Collection<?> elements, Container declared, ValueCodec element) {
    requireNaturalOrder(elements instanceof SortedSet<?> set ? set.comparator() : null);
    elements(elements, element);
  }

  void elements(Collection<?> elements, ValueCodec element) {
    writeVarInt(elements.size(), true);
    elements.forEach(one -> element.write(this, one));
  }

  void map(Map<?, ?> map, Container declared, ValueCodec key, ValueCodec value) {
    requireNaturalOrder(map instanceof SortedMap<?, ?> sorted ? sorted.comparator() : null);
    entries(map, key, value);
  }

  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    writeVarInt(map.size(), true);
    map.forEach((k, v) -> {
      key.write(this, k);
      value.write(this, v);
    });
  }

  Map<?, ?> entriesOf(Table<?, ?> table) {
    if (table.isOnDisk()) {
      throw new IllegalArgumentException(table + " is on disk: return a scan of it instead");
    }
    return table.inHeap();
  }

  final void requireNaturalOrder(Object comparator) {
    if (comparator != null) {
      throw refusal("has a comparator, which a snapshot cannot contain: use the natural order of"
          + " its elements");
    }
  }

  /** Says what is wrong with the collection that is being written. */
  IllegalArgumentException refusal(String what) {
    return new IllegalArgumentException("a collection " + what);
  }

  final void uses(int since) {
    version = Math.max(version, since);
  }

  final int version() {
    return version;
  }
}
