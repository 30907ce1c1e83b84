package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads what a {@link SnapshotEncoder} wrote, in format 2, 3 or 4. */
class SnapshotDecoder extends Decoder {
  private static final int LONG_TEXT = 256;

  private final Container[] containers = Container.values();
  /** All numbered objects; in format 4 only those of {@link #shared}. */
  private final List<Object> objects = new ArrayList<>();
  /** The immutable values that may appear again. */
  private List<Object> values = new ArrayList<>();
  private boolean keepsValues = true;
  /** Formats 2 and 3 repeat a shared string, and the copies might not fit into the heap. */
  private final Map<String, String> longTexts = new HashMap<>();
  /** Null below format 4. */
  private int[] shared;
  private boolean isModifiable;
  private int ended;

  SnapshotDecoder(AppKryo kryo, byte[] bytes) {
    super(kryo, bytes);
  }

  SnapshotDecoder(AppKryo kryo, InputStream stream) {
    super(kryo, stream);
  }

  /**
   * What follows has format 4.
   *
   * @param numbers of the objects that appear again, in order
   * @param modifiable whether to leave out wrappers, and to make read-only collections modifiable
   */
  final void beExact(int[] numbers, boolean modifiable) {
    shared = numbers;
    isModifiable = modifiable;
  }

  /** For single values of format 4. It takes earlier values from that list, and keeps no copy. */
  final SnapshotDecoder borrowing(List<Object> earlier) {
    beExact(new int[0], false);
    values = earlier;
    keepsValues = false;
    return this;
  }

  final boolean isExact() {
    return shared != null;
  }

  private Object tagged(IntFunction<Object> content) {
    return tagged(readByte(), content);
  }

  private Object tagged(int tag, IntFunction<Object> content) {
    if (tag == SnapshotEncoder.REFERENCE) {
      Object earlier = earlierObject();
      return earlier instanceof Unknown lacking ? unknown(lacking.what()) : shared(earlier);
    } else if (tag >= ExactEncoder.LATER && isExact()) {
      return unnumbered(tag, content);
    }
    Unknown before = lastUnknown();
    Object value = content.apply(tag);
    if (!isExact() || objects.size() < shared.length && shared[objects.size()] == ended) {
      objects.add(isCompleteSince(before) ? value : lastUnknown());
      mayAppearAgain(value);
    }
    ended++;
    return value;
  }

  private Object unnumbered(int tag, IntFunction<Object> content) {
    return switch (tag) {
      case ExactEncoder.VALUE -> content.apply(tag);
      case ExactEncoder.KEPT_VALUE -> {
        Object value = content.apply(tag);
        if (keepsValues) {
          values.add(value);
        }
        yield value;
      }
      case ExactEncoder.EARLIER_VALUE -> values.get(readVarInt(true));
      case ExactEncoder.SAME -> earlierObject();
      default -> later();
    };
  }

  private Object earlierObject() {
    int number = readVarInt(true);
    return objects.get(isExact() ? Arrays.binarySearch(shared, number) : number);
  }

  void mayAppearAgain(Object value) {}

  /** An earlier object that can change appears again. */
  Object shared(Object value) {
    return value;
  }

  /** The content of the gap whose byte was just read. */
  Object later() {
    throw new KryoException("a gap in a finished snapshot");
  }

  @Override
  final Object shareable(ValueCodec codec) {
    int tag = isExact() ? readByte() : ExactEncoder.VALUE;
    // Most values of a state take the first way, which allocates no lambda.
    return tag == ExactEncoder.VALUE
        ? codec.reader().apply(this) : tagged(tag, any -> codec.reader().apply(this));
  }

  @Override
  final String text() {
    if (readBoolean()) {
      StringBuilder text = new StringBuilder();
      for (int left = size(); left > 0; left--) {
        text.append(readChar());
      }
      return text.toString();
    }
    String text = super.text();
    return text.length() < LONG_TEXT || isExact() || inputStream == null ? text
        : longTexts.computeIfAbsent(text, first -> first);
  }

  @Override
  final byte[] array() {
    return (byte[]) tagged(tag -> contentOfArray());
  }

  byte[] contentOfArray() {
    return block();
  }

  @Override
  final Object record(Supplier<Object> fields) {
    int tag = readByte();
    return tag == ExactEncoder.VALUE && isExact() ? fields.get() : tagged(tag, any -> fields.get());
  }

  @Override
  final Object collection(Container declared, ValueCodec element) {
    return tagged(tag -> row(row(tag), () -> collection(declared, element),
        read -> super.collection(read, element), Container.SET));
  }

  @Override
  final Object map(Container declared, ValueCodec key, ValueCodec value) {
    return tagged(tag -> row(row(tag), () -> map(declared, key, value),
        read -> remembered(read, super.map(read, key, value)), Container.MAP));
  }

  /** The fields of the state itself may grow large. */
  private Object remembered(Container row, Object map) {
    if ((row == Container.MAP || row == Container.ACCESS_MAP) && inputStream != null
        && (((Map<?, ?>) map).size() >= AccessOrders.LARGE
            || kryo.getDepth() <= Codec.DEPTH_OF_STATE)) {
      kryo.codecs.accessOrders.remember(map, row == Container.ACCESS_MAP);
    }
    return map;
  }

  /**
   * Reads what follows the tag of that row.
   *
   * @param inner reads what a wrapper wraps
   * @param content reads the content into a container of a row
   * @param linked the row that keeps the order of the content
   */
  private Object row(Container row, Supplier<Object> inner, Function<Container, Object> content,
      Container linked) {
    if (row.access() == Container.Access.WRAPPER) {
      Wrappers.Shape shape = Wrappers.Shape.values()[readByte()];
      return isModifiable ? inner.get() : shape.wrap(row, inner.get());
    } else if (row == Container.ENUM_SET || row == Container.ENUM_MAP) {
      Class<?> type = kryo.readClass(this).getType();
      return container(row, () -> content.apply(row), read -> Container.ofEnum(type, read));
    } else if (row.isHashTable() && takes(Encoder.WITH_BUCKETS)) {
      int bits = readByte();
      return container(row, () -> content.apply(linked), read -> read instanceof Map<?, ?> map
          ? HashTables.map(row, bits, map) : HashTables.set(row, bits, (Set<?>) read));
    }
    Container wanted = isModifiable ? row.nearest() : row;
    return container(row, () -> content.apply(wanted), wanted::finish);
  }

  /**
   * Reads one collection or map.
   *
   * @param content reads it, beginning with its size
   * @param finish gives it its class
   */
  Object container(Container row, Supplier<Object> content, UnaryOperator<Object> finish) {
    return finish.apply(content.get());
  }

  private Container row(int tag) {
    int position = tag - SnapshotEncoder.CONTAINER;
    if (position < 0 || position >= containers.length
        || !isExact() && containers[position].nearest() != containers[position]) {
      throw new KryoException("a collection of the kind " + tag);
    }
    return containers[position];
  }
}
