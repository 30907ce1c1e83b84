package io.synod.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkFlowTest {
  private static final int CHUNK = 1_000;
  private static final long MILLI = 1_000_000;

  private final List<Long> asked = new ArrayList<>();
  private long now;

  /** Returns the most chunks that were open at a time. */
  private int copy(int chunks, long bytesPerSecond, long nanosPerChunk) {
    ChunkFlow flow = new ChunkFlow((long) chunks * CHUNK, 4 * CHUNK, bytesPerSecond, now);
    int most = 0;
    for (int done = 0; done < chunks; done++) {
      flow.ask(asked::add);
      most = Math.max(most, asked.size() - done);
      now += nanosPerChunk;
      now += flow.pause(CHUNK, now);
      flow.written(CHUNK, (done + 1L) * CHUNK, now);
    }
    assertThat(asked).hasSize(chunks).doesNotHaveDuplicates();
    return most;
  }

  @Test
  void aFastLinkCarriesAsManyChunksAsTheMemoryAllows() {
    assertThat(copy(50, Long.MAX_VALUE, MILLI)).isEqualTo(5);
  }

  @Test
  void aSlowLinkCarriesOneChunkAtATime() {
    assertThat(copy(50, Long.MAX_VALUE, 1_000 * MILLI)).isOne();
  }

  @Test
  void aCopyStaysJustBelowItsRate() {
    copy(1_000, 100 * CHUNK, MILLI);
    assertThat(now).isBetween(9_970 * MILLI, 10_500 * MILLI);
  }
}
