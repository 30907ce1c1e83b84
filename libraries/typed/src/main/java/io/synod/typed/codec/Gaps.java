package io.synod.typed.codec;

import java.util.ArrayList;
import java.util.List;

/**
 * The places in the outline of a {@link Draft} that stand for something else, in order. There may
 * be many millions, so they are no objects.
 */
final class Gaps {
  private static final int CHUNK = 1024;

  private final List<long[]> positions = new ArrayList<>();
  private final List<Object[]> contents = new ArrayList<>();
  private long size;

  /**
   * Adds the gap that begins at that byte.
   *
   * @param codec that of a value which is no record or array; otherwise null. If the value can
   *     change, the content is its encoding
   */
  void add(long position, Object content, ValueCodec codec) {
    int index = (int) (size++ % CHUNK);
    if (index == 0) {
      positions.add(new long[CHUNK]);
      contents.add(new Object[2 * CHUNK]);
    }
    positions.get(positions.size() - 1)[index] = position;
    Object[] last = contents.get(contents.size() - 1);
    last[2 * index] = content;
    last[2 * index + 1] = codec;
  }

  Cursor cursor() {
    return new Cursor();
  }

  /** Begins before the first gap. */
  final class Cursor {
    private long at = -1;

    boolean next() {
      return ++at < size;
    }

    long position() {
      return positionOf(at);
    }

    private long positionOf(long gap) {
      return positions.get((int) (gap / CHUNK))[(int) (gap % CHUNK)];
    }

    Object content() {
      return contents.get((int) (at / CHUNK))[2 * (int) (at % CHUNK)];
    }

    ValueCodec codec() {
      return (ValueCodec) contents.get((int) (at / CHUNK))[2 * (int) (at % CHUNK) + 1];
    }

    /** The content of a further gap that is the byte before that position; null if none is. */
    Object endingAt(long end) {
      while (at + 1 < size && positionOf(at + 1) < end) {
        if (positionOf(++at) == end - 1) {
          return content();
        }
      }
      return null;
    }
  }
}
