package io.synod.host.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.Timers;
import io.synod.node.Activity.Pace;
import io.synod.peers.timing.TimerKind;
import io.synod.testkit.fake.LayerHarness;
import org.junit.jupiter.api.Test;

class PacedTimersTest {
  private static final long MILLI = 1_000_000;

  private final LayerHarness time = new LayerHarness();
  private long lateness;
  private final Timers late = (delay, task) -> time.after(delay + lateness, task);
  private final PacedTimers timers =
      new PacedTimers(late, late, time, () -> {}, () -> {}, this::wake);
  private int runs;

  private void wake() {
    timers.pace(Pace.STEADY);
  }

  private void every(TimerKind kind, long millis) {
    timers.after(kind, millis * MILLI, () -> {
      runs++;
      every(kind, millis);
    });
  }

  private int runsIn(long millis) {
    runs = 0;
    time.advance(millis);
    return runs;
  }

  @Test
  void aPollIsExactUntilItIsRepeated() {
    every(TimerKind.POLL, 5);

    assertThat(runsIn(5)).isEqualTo(1);
    assertThat(runsIn(1_000)).isEqualTo(20);
  }

  @Test
  void aLongDeadlineIsExactAlsoInSleep() {
    timers.after(TimerKind.DEADLINE, 2_030 * MILLI, () -> runs++);
    timers.pace(Pace.ASLEEP);
    assertThat(runsIn(2_029)).isZero();
    assertThat(runsIn(1)).isEqualTo(1);
  }

  @Test
  void aTaskWithAShortPeriodWaitsWhileTheNodeSleeps() {
    every(TimerKind.PERIODIC, 5);
    timers.pace(Pace.ASLEEP);
    assertThat(runsIn(10_000)).isZero();
    wake();
    assertThat(runsIn(2_000)).isEqualTo(2);
  }

  @Test
  void aRetransmissionThatBeginsInSleepWakesTheNode() {
    timers.pace(Pace.ASLEEP);
    every(TimerKind.RETRANSMISSION, 100);
    assertThat(runsIn(1_000)).isEqualTo(1);
  }

  @Test
  void onlyTheLongTimersOfAPluginWaitWhileTheNodeSleeps() {
    Timers ofPlugin = new PluginAdapter(timers);
    timers.pace(Pace.ASLEEP);
    ofPlugin.after(49 * MILLI, () -> runs++);
    ofPlugin.after(50 * MILLI, () -> runs += 10);
    assertThat(runsIn(10_000)).isEqualTo(1);
    wake();
    assertThat(runsIn(1_000)).isEqualTo(10);
  }

  @Test
  void whileANodeServesOnlyLazyTimersWait() {
    timers.pace(Pace.STEADY);
    timers.after(TimerKind.DEADLINE, 5 * MILLI, () -> runs++);
    timers.lazily(5 * MILLI, () -> runs += 10);

    assertThat(runsIn(5)).isEqualTo(1);
    assertThat(runsIn(45)).isEqualTo(10);
  }

  @Test
  void timersThatRunLatePauseLongerUntilTheyAreOnTimeAgain() {
    every(TimerKind.PERIODIC, 50);
    lateness = 100 * MILLI;
    assertThat(runsIn(10_000)).isBetween(10, 13);

    lateness = 0;
    time.advance(2_000);
    assertThat(runsIn(1_000)).isEqualTo(10);
  }

  @Test
  void onlyALastingOverloadMakesPausesLongerThanASecond() {
    every(TimerKind.PERIODIC, 50);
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
    every(TimerKind.PERIODIC, 50);
    timers.pace(Pace.STEADY);
    for (int second = 0; second < 9; second++) {
      timers.onDecision();
      time.advance(1_000);
    }

    assertThat(runs).isEqualTo(3);
    assertThat(runsIn(3_000)).isEqualTo(3);
  }
}
