package io.synod.broadcast;

import static io.synod.broadcast.ByteQueue.CHUNK;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Bytes are read back unchanged, wherever they begin and end in the arrays of the queue. */
class ByteQueueTest {
  private static final List<Integer> SIZES = List.of(1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK);

  private final byte[] all = new byte[9 * CHUNK];

  @Test
  void reusedArraysHoldTheNewBytes() {
    new Random(3).nextBytes(all);
    for (int first : SIZES) {
      for (int second : SIZES) {
        for (int third : SIZES) {
          check(first, first + second, first + second + third);
        }
      }
    }
  }

  private void check(int removed, int middle, int end) {
    ByteQueue queue = new ByteQueue();
    queue.append(part(0, removed));
    queue.removeBefore(removed);
    queue.append(part(removed, middle));
    queue.append(part(middle, end));

    ByteQueue.Reader reader = queue.read(queue.start());
    assertThat(reader.upTo(middle)).isEqualTo(part(removed, middle));
    assertThat(reader.upTo(queue.end())).isEqualTo(part(middle, end));
    assertThat(queue.read(middle).upTo(end)).isEqualTo(part(middle, end));
  }

  private byte[] part(int from, int to) {
    return Arrays.copyOfRange(all, from, to);
  }

  @Test
  void freeArraysAreGivenUpWhenMemoryIsShort() {
    ByteQueue queue = new ByteQueue();
    queue.append(new byte[10 * ByteQueue.CHUNK]);
    queue.removeBefore(8L * ByteQueue.CHUNK);
    queue.shrinkTo(3L * ByteQueue.CHUNK);
    assertThat(queue.allocated()).isEqualTo(3L * ByteQueue.CHUNK);
  }
}
