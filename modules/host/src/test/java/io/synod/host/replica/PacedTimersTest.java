package io.synod.host.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.api.Test;

class PacedTimersTest {
  private static final long MILLI = 1_000_000;

  private final LayerHarness time = new LayerHarness();
  private long lateness;
  private final PacedTimers timers = new PacedTimers(
      (delay, task) -> time.after(delay + lateness, task), time, () -> {}, () -> {});
  private int runs;

  private void every(long millis) {
    timers.after(millis * MILLI, () -> {
      runs++;
      every(millis);
    });
  }

  private int runsIn(long millis) {
    runs = 0;
    time.advance(millis);
    return runs;
  }

  @Test
  void aShortTimerIsExactUntilItPolls() {
    every(5);

    assertThat(runsIn(5)).isEqualTo(1);
    assertThat(runsIn(1_000)).isEqualTo(20);
  }

  @Test
  void whileANodeServesOnlyLazyTimersWait() {
    timers.pace(PacedTimers.Pace.STEADY);
    timers.after(5 * MILLI, () -> runs++);
    timers.lazily(5 * MILLI, () -> runs += 10);

    assertThat(runsIn(5)).isEqualTo(1);
    assertThat(runsIn(45)).isEqualTo(10);
  }

  @Test
  void timersThatRunLatePauseLongerUntilTheyAreOnTimeAgain() {
    every(50);
    lateness = 100 * MILLI;
    assertThat(runsIn(10_000)).isBetween(10, 13);

    lateness = 0;
    time.advance(2_000);
    assertThat(runsIn(1_000)).isEqualTo(10);
  }

  @Test
  void onlyALastingOverloadMakesPausesLongerThanASecond() {
    every(50);
    lateness = 3_000 * MILLI;
    time.advance(100);
    lateness = 0;
    time.advance(3_100);
    assertThat(runsIn(1_000)).isEqualTo(1);
    assertThat(timers.isOverloaded()).isFalse();

    lateness = 3_000 * MILLI;
    time.advance(20_000);
    assertThat(runsIn(57_000)).isEqualTo(3);
    assertThat(timers.isOverloaded()).isTrue();
  }

  @Test
  void timersRunSeldomOnlyWhileValuesAreDecided() {
    every(50);
    timers.pace(PacedTimers.Pace.STEADY);
    for (int second = 0; second < 9; second++) {
      timers.onDecision();
      time.advance(1_000);
    }

    assertThat(runs).isEqualTo(3);
    assertThat(runsIn(3_000)).isEqualTo(3);
  }
}
