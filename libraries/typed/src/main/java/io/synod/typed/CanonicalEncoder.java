package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import io.synod.api.format.QuickHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Writes the same bytes for equal values: the entries of sets and maps in the order of their bytes.
 * Nothing reads them back.
 */
class CanonicalEncoder extends Encoder {
  /** Rises when the bytes for a value change. */
  static final int FORM = 1;

  private boolean hidesOrder;
  private Predicate<Object> comparesOrder = any -> false;
  private boolean isNextOrdered;
  private long orders;

  CanonicalEncoder(Kryo kryo) {
    super(kryo);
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

  /** Hashes the orders of these sets and maps, besides the bytes. */
  final void compareOrderOf(Predicate<Object> containers) {
    comparesOrder = containers;
  }

  /** The hash of the orders since the last call. */
  final long takeOrders() {
    long taken = orders;
    orders = 0;
    return taken;
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    isNextOrdered = elements instanceof Set<?> && elements.size() > 1
        && comparesOrder.test(elements);
    super.elements(elements, element);
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    isNextOrdered = map.size() > 1 && comparesOrder.test(map);
    super.entries(map, key, value);
  }

  /** Whether the order counts of the entries that {@link #each} has got. Ask before they begin. */
  final boolean isOrdered() {
    return isNextOrdered;
  }

  final void addOrder(long hash) {
    orders += hash;
  }

  /** Whether the value has a set or map whose order these bytes do not show. */
  boolean hidesOrder() {
    return hidesOrder;
  }

  @Override
  <T> void each(Collection<T> entries, Consumer<T> writer) {
    if (!(entries instanceof Set<?>)) {
      super.each(entries, writer);
      return;
    }
    hidesOrder |= entries.size() > 1;
    boolean isOrdered = isOrdered();
    writeVarInt(entries.size(), true);
    int start = position();
    List<byte[]> each = new ArrayList<>();
    for (T entry : entries) {
      writer.accept(entry);
      copying(position() - start);
      each.add(Arrays.copyOfRange(getBuffer(), start, position()));
      setPosition(start);
    }
    if (isOrdered) {
      addOrder(each.stream().mapToLong(QuickHash::of).reduce(0, QuickHash::append));
    }
    each.sort(Arrays::compare);
    each.forEach(this::writeBytes);
    dropped(each.size(), position() - start);
  }

  /** An entry of so many bytes is about to be copied for sorting. */
  void copying(int bytes) {}

  /** So many of these copies, with so many bytes in all, are no longer needed. */
  void dropped(int copies, int bytes) {}
}
