package io.synod.typed.codec;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Makes a {@link Draft}. Of a large collection with immutable content it copies only the
 * references, which is many times faster than to encode it.
 */
class DraftEncoder extends SnapshotEncoder {
  private static final int LARGE = 256;

  private final Chunks outline = new Chunks();
  private final Gaps gaps = new Gaps();
  private long entryBytes;

  DraftEncoder(AppKryo kryo, int active, AllowedValues allowed) {
    super(kryo, active, allowed);
    streamTo(outline);
  }

  /** When the whole state is written. */
  final Draft draft() {
    flush();
    return new Draft(active, outline, gaps,
        outline.size() + entryBytes + (objects + fields) * Draft.OBJECT_BYTES, exact());
  }

  Optional<Draft.Exact> exact() {
    return Optional.empty();
  }

  /** The next number that is written stands for that content. */
  final void gap(Object content, ValueCodec codec) {
    gaps.add(total(), content, codec);
  }

  @Override
  void reference(int number, boolean canChange) {
    writeByte(REFERENCE);
    gap(new Draft.Reference(number), null);
    writeVarInt(number, true);
  }

  /** Only a snapshot can name the class, because replicas compare the refusals of results. */
  @Override
  void order(Comparator<?> comparator) {
    if (comparator != null && !Comparators.canWrite(comparator)) {
      throw refusal(Comparators.whyNot(comparator));
    }
    super.order(comparator);
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    if (!pays(elements.size()) || !postpones(elements, element)) {
      super.elements(elements, element);
    }
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    if (!pays(map.size()) || !postpones(map, key, value)) {
      super.entries(map, key, value);
    }
  }

  /** Gets only the entries that are not postponed. */
  @Override
  final <T> void each(Collection<T> entries, Consumer<T> writer) {
    if (heap != null) {
      entryBytes += entries.size() * (Draft.OBJECT_BYTES + Draft.bytesOfEntry(entries));
    }
    super.each(entries, writer);
  }

  private boolean pays(int size) {
    claim(size * Draft.PLACE_BYTES);
    return size >= LARGE && kryo.getDepth() < Codec.MAX_DEPTH;
  }

  private boolean postpones(Collection<?> elements, ValueCodec element) {
    Predicate<Object> isFixed = kryo.immutables.of(element);
    Postponed content =
        new Postponed(List.of(element), elements.size(), where(), kryo.getDepth(), allowed());
    for (Object one : elements) {
      if (!isFixed.test(one)) {
        return false;
      }
      content.append(one);
    }
    leaveGap(content);
    return true;
  }

  private boolean postpones(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    Predicate<Object> isFixedKey = kryo.immutables.of(key);
    Predicate<Object> isFixedValue = kryo.immutables.of(value);
    Postponed content =
        new Postponed(List.of(key, value), map.size(), where(), kryo.getDepth(), allowed());
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (!isFixedKey.test(entry.getKey()) || !isFixedValue.test(entry.getValue())) {
        return false;
      }
      content.append(entry.getKey());
      content.append(entry.getValue());
    }
    leaveGap(content);
    return true;
  }

  private void leaveGap(Postponed content) {
    gap(new Draft.Content(objects, content), null);
    writeVarInt(0, true);
  }
}
