package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Makes a {@link Draft}. Of a large collection with immutable content it copies only the
 * references, which is many times faster than to encode it.
 */
class DraftEncoder extends SnapshotEncoder {
  private static final int LARGE = 256;

  private final Kryo kryo;
  private final List<Draft.Gap> gaps = new ArrayList<>();

  DraftEncoder(Kryo kryo, int active, Repertoire allowed) {
    super(kryo, active, allowed);
    this.kryo = kryo;
  }

  List<Draft.Gap> gaps() {
    return gaps;
  }

  @Override
  void reference(int number) {
    gaps.add(new Draft.Reference(position(), number));
    super.reference(number);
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

  private boolean pays(int size) {
    return size >= LARGE && kryo.getDepth() < Codec.MAX_DEPTH;
  }

  private boolean postpones(Collection<?> elements, ValueCodec element) {
    Predicate<Object> isFixed = Immutables.of(element);
    Postponed content =
        new Postponed(List.of(element), elements.size(), where(), kryo.getDepth(), allowed());
    for (Object one : elements) {
      if (!isFixed.test(one)) {
        return false;
      }
      content.add(one);
    }
    leaveGap(content);
    return true;
  }

  private boolean postpones(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    Predicate<Object> isFixedKey = Immutables.of(key);
    Predicate<Object> isFixedValue = Immutables.of(value);
    Postponed content =
        new Postponed(List.of(key, value), map.size(), where(), kryo.getDepth(), allowed());
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (!isFixedKey.test(entry.getKey()) || !isFixedValue.test(entry.getValue())) {
        return false;
      }
      content.add(entry.getKey());
      content.add(entry.getValue());
    }
    leaveGap(content);
    return true;
  }

  private void leaveGap(Postponed content) {
    gaps.add(new Draft.Content(position(), objects(), content));
    writeVarInt(0, true);
  }
}
