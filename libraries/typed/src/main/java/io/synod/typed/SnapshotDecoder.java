package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Reads what {@link SnapshotEncoder} wrote. */
class SnapshotDecoder extends Decoder {
  private final Container[] containers = Container.values();
  private final List<Object> objects = new ArrayList<>();

  SnapshotDecoder(Kryo kryo, byte[] bytes) {
    super(kryo, bytes);
  }

  private Object tagged(IntFunction<Object> content) {
    int tag = readByte();
    if (tag == SnapshotEncoder.REFERENCE) {
      Object earlier = objects.get(readVarInt(true));
      return earlier instanceof Unknown lacking ? unknown(lacking.what()) : shared(earlier);
    }
    Unknown before = lastUnknown();
    Object value = content.apply(tag);
    objects.add(isCompleteSince(before) ? value : lastUnknown());
    return value;
  }

  /** An earlier object appears again. */
  Object shared(Object value) {
    return value;
  }

  @Override
  final String text() {
    if (!readBoolean()) {
      return super.text();
    }
    return new String(readChars(size()));
  }

  @Override
  final byte[] array() {
    return (byte[]) tagged(tag -> block());
  }

  @Override
  final Object record(Supplier<Object> fields) {
    return tagged(tag -> fields.get());
  }

  @Override
  final Object collection(Container declared, ValueCodec element) {
    return tagged(tag -> container(() -> takes(Encoder.WITH_BUCKETS)
        ? HashTables.set(kind(tag), readByte(), (Set<?>) super.collection(Container.SET, element))
        : super.collection(kind(tag), element)));
  }

  @Override
  final Object map(Container declared, ValueCodec key, ValueCodec value) {
    return tagged(tag -> container(() -> takes(Encoder.WITH_BUCKETS)
        ? HashTables.map(kind(tag), readByte(), (Map<?, ?>) super.map(Container.MAP, key, value))
        : super.map(kind(tag), key, value)));
  }

  /** {@code content} reads the collection or map whose size comes next. */
  Object container(Supplier<Object> content) {
    return content.get();
  }

  private Container kind(int tag) {
    int position = tag - SnapshotEncoder.CONTAINER;
    if (position < 0 || position >= containers.length) {
      throw new KryoException("a collection of the kind " + tag);
    }
    return containers[position];
  }
}
