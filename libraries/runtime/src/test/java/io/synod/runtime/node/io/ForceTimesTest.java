package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ForceTimesTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final ForceTimes times = new ForceTimes();
  private final long start = System.nanoTime() + SECOND;

  @Test
  void aForceThatDoesNotReturnCountsAsSlow() {
    times.begins(start);
    assertThat(times.areSlow(start + SECOND / 10)).isFalse();
    assertThat(times.areSlow(start + SECOND)).isTrue();
    times.ends(start + SECOND);
    assertThat(times.areSlow(start + 2 * SECOND)).isTrue();
    assertThat(times.areSlow(start + 5 * SECOND)).isFalse();
  }

  @Test
  void quickForcesAreNotSlow() {
    for (int i = 0; i < 20; i++) {
      times.begins(start + i * SECOND / 10);
      times.ends(start + i * SECOND / 10 + SECOND / 20);
      assertThat(times.areSlow(start + i * SECOND / 10 + SECOND / 20)).isFalse();
    }
  }
}
