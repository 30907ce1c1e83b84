package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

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

  /** For so many elements or entries in that field, inside of {@code depth} records. */
  Postponed(List<ValueCodec> codecs, int size, String where, int depth, AllowedValues allowed) {
    this.codecs = codecs;
    this.length = size * codecs.size();
    this.where = where;
    this.depth = depth;
    this.allowed = allowed;
  }

  void append(Object value) {
    if (filled == last.length) {
      last = new Object[Math.min(CHUNK, length - CHUNK * chunks.size())];
      chunks.add(last);
      filled = 0;
    }
    last[filled++] = value;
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

  /** A list or map with these values, which is quick only to iterate. */
  Object view() {
    return codecs.size() == 1 ? this : new Pairs(this);
  }

  @SuppressWarnings("unchecked") // it is a new one of the kind that had these values
  void addTo(Object container) {
    for (int next = 0; next < length; next += codecs.size()) {
      if (codecs.size() == 1) {
        ((Collection<Object>) container).add(get(next));
      } else {
        ((Map<Object, Object>) container).put(get(next), get(next + 1));
      }
    }
  }

  /** Passes each value with its codec, in order. */
  void forEachValue(BiConsumer<Object, ValueCodec> receiver) {
    for (int next = 0; next < length; ) {
      for (int i = 0; i < codecs.size(); i++, next++) {
        receiver.accept(get(next), codecs.get(i));
      }
    }
  }

  /**
   * In format 2 or 3. Restores each record, and drops it at once; other values need no code of the
   * application. Returns the number of objects that it has written.
   */
  int writeTo(Codec codec, int active, Output out) {
    AppKryo kryo = codec.forState(depth);
    SnapshotEncoder piece = new SnapshotEncoder(kryo, active, allowed, where);
    out.writeVarInt(count(), true);
    for (int next = 0; next < length; ) {
      next = encode(piece, next);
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

  /** Replaces the content of the piece by whole entries; returns where the next one begins. */
  private int encode(SnapshotEncoder piece, int from) {
    piece.reset();
    int next = from;
    try {
      while (next < length && piece.position() < PIECE_BYTES) {
        for (int i = 0; i < codecs.size(); i++, next++) {
          codecs.get(i).write(piece, get(next));
        }
      }
    } catch (KryoException e) {
      throw piece.tooDeep(e);
    }
    return next;
  }
}
