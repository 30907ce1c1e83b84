package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The immutable elements of one collection, or the keys and values of one map in turn. */
final class Postponed extends AbstractList<Object> {
  static final int PIECE_BYTES = 64 << 10;
  /** One large array would begin in the old generation, where each write costs more. */
  private static final int CHUNK = 8 << 10;

  private final List<ValueCodec> codecs;
  private final String where;
  private final int depth;
  private final AllowedValues allowed;
  private final int length;
  private final List<Object[]> chunks = new ArrayList<>();
  private Object[] last = {};
  private int filled;

  /**
   * For {@code size} elements or entries in the field {@code where}, inside of {@code depth}
   * records.
   */
  Postponed(List<ValueCodec> codecs, int size, String where, int depth, AllowedValues allowed) {
    this.codecs = codecs;
    this.length = size * codecs.size();
    this.where = where;
    this.depth = depth;
    this.allowed = allowed;
  }

  /** Copies the references of a collection or map. Gives up at a value that can change. */
  boolean takeFrom(Object container, Immutables immutables) {
    Predicate<Object> first = immutables.of(codecs.get(0));
    Predicate<Object> second = immutables.of(codecs.get(codecs.size() - 1));
    boolean isMap = codecs.size() > 1;
    for (Object one : isMap ? ((Map<?, ?>) container).entrySet() : (Collection<?>) container) {
      if (!(isMap && one instanceof Map.Entry<?, ?> entry
          ? takes(entry.getKey(), first) && takes(entry.getValue(), second) : takes(one, first))) {
        return false;
      }
    }
    return true;
  }

  private boolean takes(Object value, Predicate<Object> isImmutable) {
    if (!isImmutable.test(value)) {
      return false;
    }
    if (filled == last.length) {
      last = new Object[Math.min(CHUNK, length - CHUNK * chunks.size())];
      chunks.add(last);
      filled = 0;
    }
    last[filled++] = value;
    return true;
  }

  @Override
  public Object get(int index) {
    return chunks.get(index / CHUNK)[index % CHUNK];
  }

  @Override
  public int size() {
    return length;
  }

  /** The number of elements or entries. */
  int count() {
    return length / codecs.size();
  }

  @SuppressWarnings("unchecked") // it is a new one of the kind that had these values
  void addTo(Object container) {
    if (container instanceof Map<?, ?>) {
      ((Map<Object, Object>) container).putAll(new Pairs(this));
    } else {
      forEach(((Collection<Object>) container)::add);
    }
  }

  /** Passes each value with its codec, in order. */
  void forEachValue(BiConsumer<Object, ValueCodec> receiver) {
    for (int i = 0; i < length; i++) {
      receiver.accept(get(i), codecs.get(i % codecs.size()));
    }
  }

  /**
   * Writes the values in format 2 or 3. Restores each record, and drops it at once; other values
   * need no code of the application. Returns the number of objects that it has written.
   */
  int writeTo(Codec codec, int active, Output out) {
    AppKryo kryo = codec.forState(depth);
    SnapshotEncoder piece = new SnapshotEncoder(kryo, active, allowed);
    piece.where = where;
    out.writeVarInt(count(), true);
    for (int next = 0; next < length; ) {
      piece.reset();
      try {
        do { // whole entries
          codecs.get(next % codecs.size()).write(piece, get(next++));
        } while (next % codecs.size() != 0 || next < length && piece.position() < PIECE_BYTES);
      } catch (KryoException e) {
        throw piece.tooDeep(e);
      }
      if (codecs.stream().anyMatch(ValueCodec::isComposed)) {
        Decoder in = new TrialDecoder(kryo, piece.toBytes());
        while (!in.isAtEnd()) {
          codecs.forEach(one -> one.read(in));
        }
      }
      out.writeBytes(piece.getBuffer(), 0, piece.position());
    }
    SnapshotWriter.requireActive(piece.version(), active);
    return piece.objects;
  }
}
