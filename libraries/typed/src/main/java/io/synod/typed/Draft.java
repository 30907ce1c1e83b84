package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A state, as {@link DraftEncoder} has taken it on the loop. It shares nothing with the
 * state that can change, so any thread may finish it.
 *
 * @param version the active version of the application
 * @param outline a snapshot of the state in which the postponed collections are empty
 * @param gaps where the whole snapshot differs from that, in order
 */
record Draft(int version, byte[] outline, List<Gap> gaps) {
  /** A restore reads a snapshot into one array. */
  private static final long MAX_BYTES = Integer.MAX_VALUE - 8;

  /** A number in the outline. */
  sealed interface Gap {
    int position();
  }

  /** The number of a shared object, which does not count the postponed objects. */
  record Reference(int position, int number) implements Gap {}

  /**
   * The size of a collection or map, in the place of its content.
   *
   * @param number of the collection itself, in the outline
   */
  record Content(int position, int number, Postponed values) implements Gap {}

  List<Content> contents() {
    return gaps.stream().filter(Content.class::isInstance).map(Content.class::cast).toList();
  }

  /** A new map by the position after each empty collection, whose last byte is its size. */
  Map<Integer, Postponed> contentsByEnd() {
    Map<Integer, Postponed> all = new TreeMap<>();
    contents().forEach(content -> all.put(content.position() + 1, content.values()));
    return all;
  }

  /** Writes the bytes that a {@link SnapshotEncoder} would have written. */
  void writeTo(Types<?> types, OutputStream stream) throws IOException {
    Output out = new Output(stream, Postponed.PIECE_BYTES);
    TreeMap<Integer, Integer> objectsBefore = new TreeMap<>(Map.of(0, 0));
    Input in = new Input(outline);
    try {
      for (Gap gap : gaps) {
        out.writeBytes(outline, in.position(), gap.position() - in.position());
        in.setPosition(gap.position());
        in.readVarInt(true);
        if (gap instanceof Content content) {
          int more = types.use(codec -> content.values().writeTo(codec, version, out));
          objectsBefore.put(content.number(), objectsBefore.lastEntry().getValue() + more);
        } else if (gap instanceof Reference to) {
          out.writeVarInt(to.number() + objectsBefore.floorEntry(to.number()).getValue(), true);
        }
      }
      out.writeBytes(outline, in.position(), outline.length - in.position());
      out.flush();
    } catch (KryoException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    }
    if (out.total() > MAX_BYTES) {
      throw new IOException("the state has " + out.total() + " bytes, and at most " + MAX_BYTES
          + " can be restored: keep it in tables on disk");
    }
  }
}
