package io.synod.peers.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Clock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogHistoryTest implements Clock {
  private static final long MILLI = 1_000_000;

  private final LogHistory<Integer> history = new LogHistory<>(this, 1000 * MILLI);
  private long nanos;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public long wallMillis() {
    return nanos / MILLI;
  }

  private void add(int position, int thenMillis) {
    history.add(position);
    nanos += thenMillis * MILLI;
  }

  @Test
  void aPositionHoldsUntilTheNextOne() {
    add(1, 60_000);
    add(2, 500);
    add(3, 100);

    assertThat(history.ago(1000 * MILLI)).contains(1);
    assertThat(history.ago(500 * MILLI)).contains(2);
    assertThat(history.ago(0)).contains(3);
  }

  @Test
  void olderPositionsAreForgotten() {
    IntStream.rangeClosed(1, 30).forEach(position -> add(position, 100));

    assertThat(history.ago(Long.MAX_VALUE)).contains(20);
  }
}
