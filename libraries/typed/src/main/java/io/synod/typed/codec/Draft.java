package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A state, as a {@link DraftEncoder} has taken it between two commands. It shares nothing with the
 * state that can change, so any thread may finish it.
 *
 * @param version the active version of the application
 * @param outline the bytes of the state, without what is postponed
 * @param gaps where the whole snapshot differs from that
 * @param heapBytes about what a restore of the outline needs. Below format 4, only an encoder that
 *     claims heap counts all of it
 * @param shared only in format 4: the numbers of the objects that appear again, in order
 */
record Draft(int version, Chunks outline, Gaps gaps, long heapBytes, Optional<int[]> shared) {
  /** A small object: a record, a string, an empty collection, or the note that one was written. */
  static final long OBJECT_BYTES = 48;
  /** A place in an array that grows. */
  static final long PLACE_BYTES = 16;
  /** The node of a set or map, and its place in a table that grows. */
  private static final long ENTRY_BYTES = 64;

  /** In formats 2 and 3: the number of a shared object, without the postponed ones before it. */
  record Reference(int number) {}

  /**
   * The content of a collection or map, whose size in the outline is 0.
   *
   * @param number of the collection itself, in the outline
   */
  record Content(int number, Postponed values) {}

  static long bytesOfEntry(Object container) {
    return container instanceof RandomAccess ? PLACE_BYTES : ENTRY_BYTES;
  }

  /** Writes the outline, and lets {@code filler} write in the place of each gap. */
  void writeTo(Output out, Consumer<Gaps.Cursor> filler) {
    Input in = new Input(outline.read(), Postponed.PIECE_BYTES);
    byte[] piece = new byte[Postponed.PIECE_BYTES];
    for (Gaps.Cursor gap = gaps.cursor(); gap.next(); ) {
      copy(in, gap.position(), piece, out);
      in.readVarInt(true);
      filler.accept(gap);
    }
    copy(in, outline.size(), piece, out);
  }

  private static void copy(Input in, long end, byte[] piece, Output out) {
    while (in.total() < end) {
      int length = (int) Math.min(piece.length, end - in.total());
      in.readBytes(piece, 0, length);
      out.writeBytes(piece, 0, length);
    }
  }

  /** Writes the bytes that a {@link SnapshotEncoder} would have written, and tries each value. */
  void writeNearest(Codec codec, Output out) {
    TreeMap<Integer, Integer> objectsBefore = new TreeMap<>(Map.of(0, 0));
    writeTo(out, gap -> {
      if (gap.content() instanceof Content content) {
        int more = content.values().writeTo(codec, version, out);
        objectsBefore.put(content.number(), objectsBefore.lastEntry().getValue() + more);
      } else if (gap.content() instanceof Reference to) {
        out.writeVarInt(to.number() + objectsBefore.floorEntry(to.number()).getValue(), true);
      }
    });
  }
}
