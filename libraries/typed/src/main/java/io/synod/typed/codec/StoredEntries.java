package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.io.Output;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The entries of a table in the heap, as {@link TableCodec} stores them. A snapshot copies these
 * bytes, which never change. The first byte of each key is the position of its table.
 */
public final class StoredEntries {
  /** The node of a tree, and the heads of two arrays. */
  static final int ENTRY_BYTES = 80;

  private final ArrayDeque<byte[]> keysAndValues = new ArrayDeque<>();

  public void add(byte[] key, byte[] value) {
    keysAndValues.add(key);
    keysAndValues.add(value);
  }

  int size() {
    return keysAndValues.size() / 2;
  }

  void writeTo(Output out) {
    out.writeVarInt(size(), true);
    for (byte[] bytes : keysAndValues) {
      out.writeVarInt(bytes.length, true);
      out.writeBytes(bytes);
    }
  }

  static StoredEntries read(Decoder in) {
    StoredEntries entries = new StoredEntries();
    for (int left = in.size(); left > 0; left--) {
      entries.add(in.block(), in.block());
    }
    return entries;
  }

  /** Empties this object as it goes. */
  public void moveTo(BiConsumer<byte[], byte[]> receiver) {
    while (!keysAndValues.isEmpty()) {
      receiver.accept(keysAndValues.remove(), keysAndValues.remove());
    }
  }

  /** For a field that is a map again. Returns that map. */
  @SuppressWarnings("unchecked") // it is new and empty
  Object decodeInto(Object map, AppKryo kryo, KeyCodec keys, ValueCodec values) {
    moveTo((key, value) -> ((Map<Object, Object>) map).put(
        keys.reader().apply(ByteBuffer.wrap(key).position(1)),
        TableCodec.decode(kryo, values, value)));
    return map;
  }
}
