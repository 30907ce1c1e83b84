package io.synod.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AtomicInteger asked = new AtomicInteger();

  @Test
  void returnsTheFirstValueThatIsWanted() throws InterruptedException {
    assertThat(Wait.until(LONG, 1, asked::incrementAndGet, count -> count >= 3)).isEqualTo(3);
  }

  @Test
  void givesUpAfterTheLimit() throws InterruptedException {
    long began = System.nanoTime();
    assertThat(Wait.until(Duration.ofMillis(20), 30, () -> asked.incrementAndGet() > 2)).isFalse();
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(20));
  }

  @Test
  void anInterruptEndsIt() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> Wait.until(LONG, 1, () -> false))
        .isInstanceOf(InterruptedException.class);
  }
}
