package io.synod.typed.codec;

import io.synod.api.format.QuickHash;
import io.synod.api.storage.ContentHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes the same bytes for equal values: the entries of sets and maps in the order of their bytes.
 * Nothing reads them back.
 */
final class CanonicalEncoder extends Encoder {
  /** Rises when the bytes for a value change. */
  static final int FORM = 1;
  /**
   * Rises when the bytes with hashes change. It is above the form that earlier releases compare.
   */
  static final int HASHED_FORM = 4;
  private static final int LARGE = 64;

  /** With hashes: one for each field of the state, with the orders that the bytes do not show. */
  final List<ContentHash.Part> parts = new ArrayList<>();
  private final FormatHistory history;
  private final boolean hashes;
  private Object ownField;
  private boolean hidesOrder;
  private boolean isNextOrdered;
  private long orders;

  CanonicalEncoder(AppKryo kryo) {
    this(kryo, FormatHistory.EARLIER, false);
  }

  /**
   * For what replicas compare.
   *
   * @param history tells which orders of sets and maps are equal at all replicas
   * @param hashes whether to write only a hash of a large collection, which then needs no sorting
   */
  CanonicalEncoder(AppKryo kryo, FormatHistory history, boolean hashes) {
    super(kryo);
    this.history = history;
    this.hashes = hashes;
  }

  @Override
  void text(String text) {
    wholeText(text);
  }

  @Override
  Object valueOf(RecordField field, Object record) {
    return field.held(record);
  }

  /** A constructor may have given a value of a table a comparator that is not stored. */
  @Override
  void order(Comparator<?> comparator) {
    if (comparator != null && Comparators.canWrite(comparator)) {
      super.order(comparator);
    }
  }

  @Override
  void field(RecordField field, Object value) {
    if (!hashes || history == FormatHistory.EARLIER || kryo.getDepth() != Codec.DEPTH_OF_STATE) {
      super.field(field, value);
      return;
    }
    ownField = value;
    int start = position();
    super.field(field, value);
    parts.add(new ContentHash.Part(field.name(), QuickHash.of(buffer, start, position), orders));
    orders = 0;
  }

  /** The hash of the compared orders that are in no part. */
  long orders() {
    return orders;
  }

  /** Whether the value has a set or map whose order these bytes do not show. */
  boolean hidesOrder() {
    return hidesOrder;
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    isNextOrdered = elements instanceof Set<?> && elements.size() > 1 && comparesOrder(elements);
    super.elements(elements, element);
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    isNextOrdered = map.size() > 1 && comparesOrder(map);
    super.entries(map, key, value);
  }

  private boolean comparesOrder(Object container) {
    return (history == FormatHistory.EXACT || container == ownField)
        && kryo.wrappers.hasChosenOrder(container);
  }

  @Override
  <T> void each(Collection<T> entries, Consumer<T> writer) {
    boolean isHashed = hashes && entries.size() >= LARGE;
    if (!isHashed && !(entries instanceof Set<?>)) {
      super.each(entries, writer);
      return;
    }
    hidesOrder |= entries.size() > 1;
    boolean isOrdered = isNextOrdered; // an entry may have collections, too
    writeVarInt(entries.size(), true);
    int start = position;
    List<byte[]> copies = new ArrayList<>();
    long sequence = 0;
    long sum = 0;
    for (T entry : entries) {
      writer.accept(entry);
      if (isHashed || isOrdered) {
        long one = QuickHash.of(buffer, start, position);
        sequence = QuickHash.append(sequence, one);
        sum += one;
      }
      if (!isHashed) {
        claim(Draft.OBJECT_BYTES + position - start);
        copies.add(Arrays.copyOfRange(buffer, start, position));
      }
      position = start;
    }
    orders += isOrdered ? sequence : 0;
    if (isHashed) {
      writeLong(entries instanceof Set<?> ? sum : sequence);
    } else {
      copies.sort(Arrays::compare);
      copies.forEach(this::writeBytes);
      claim(start - position - copies.size() * Draft.OBJECT_BYTES);
    }
  }
}
