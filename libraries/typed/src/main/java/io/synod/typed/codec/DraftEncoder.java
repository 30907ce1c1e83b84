package io.synod.typed.codec;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a {@link Draft}. Of a large collection with immutable content it copies only the
 * references, which is many times faster than to encode it.
 */
class DraftEncoder extends SnapshotEncoder {
  private static final int LARGE = 256;
  private static final int PIECE_BYTES = 8 << 10;

  private final Chunks outline = new Chunks();
  private final Gaps gaps = new Gaps();
  private long entryBytes;

  DraftEncoder(AppKryo kryo, int active, AllowedValues allowed) {
    super(kryo, active, allowed);
    setBuffer(new byte[PIECE_BYTES], -1);
    setOutputStream(outline);
  }

  /** The draft. Call it when the whole state is written. */
  Draft draft() {
    return draft(total() + entryBytes + (objects + fields) * Draft.OBJECT_BYTES, Optional.empty());
  }

  final Draft draft(long heapBytes, Optional<int[]> shared) {
    flush();
    return new Draft(active, outline, gaps, heapBytes, shared);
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

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    if (!postpones(elements, elements.size(), element)) {
      super.elements(elements, element);
    }
  }

  @Override
  void entries(Map<?, ?> map, ValueCodec key, ValueCodec value) {
    if (!postpones(map, map.size(), key, value)) {
      super.entries(map, key, value);
    }
  }

  /** Leaves a gap for the content of a large collection or map, if all of it is immutable. */
  private boolean postpones(Object container, int size, ValueCodec... codecs) {
    claim(size * Draft.PLACE_BYTES);
    if (size < LARGE || kryo.getDepth() >= Codec.MAX_DEPTH) {
      return false;
    }
    Postponed content = new Postponed(List.of(codecs), size, where, kryo.getDepth(), allowed());
    if (!content.takeFrom(container, kryo.immutables)) {
      return false;
    }
    gap(new Draft.Content(objects, content), null);
    writeVarInt(0, true);
    return true;
  }

  /** Gets only the entries that are not postponed. */
  @Override
  final <T> void each(Collection<T> entries, Consumer<T> writer) {
    if (heap != null) {
      entryBytes += entries.size() * (Draft.OBJECT_BYTES + Draft.bytesOfEntry(entries));
    }
    super.each(entries, writer);
  }
}
