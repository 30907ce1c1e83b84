package io.synod.node.time;

import static io.synod.node.time.LogClock.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Log time continues with a monotonic clock, also when the leader changes. */
class LogClockTest {
  private static final long HOUR = 3_600_000;
  private static final long START = 1_700_000_000_000L;

  private final LogClock clock = new LogClock();

  private void runningFrom(long millis) {
    clock.onEntry(millis, 0);
    clock.onReportedAge(millis, 0, 0);
  }

  @Test
  void aRealTimeFarAheadMakesItOnePercentFaster() {
    runningFrom(START);
    clock.setRealTime(START + 8 * HOUR, 0);
    assertThat(clock.read(HOUR * MILLI)).isEqualTo(START + HOUR + HOUR / 100);
  }

  @Test
  void aRealTimeFarBehindMakesItTenPercentSlower() {
    runningFrom(START);
    clock.setRealTime(START - 8 * HOUR, 0);
    assertThat(clock.read(HOUR * MILLI)).isEqualTo(START + HOUR - HOUR / 10);
  }

  @Test
  void withoutARealTimeItIsAsFastAsTheMonotonicClock() {
    runningFrom(START);
    clock.setRealTime(START + 8 * HOUR, 0);
    clock.clearRealTime();
    assertThat(clock.read(HOUR * MILLI)).isEqualTo(START + HOUR);
  }

  @Test
  void anUndecidedEntryDoesNotResetTheTime() {
    clock.resume(START, 0);
    clock.write(0);
    clock.onEntry(0, 100 * MILLI);
    assertThat(clock.read(200 * MILLI)).isEqualTo(START + 200);
  }

  /** Its monotonic clock has jumped, or the message is forged. */
  @Test
  void aReportCannotMakeItsOwnEntryOlder() {
    runningFrom(START);
    long written = clock.write(0);
    clock.onReportedAge(written, 8 * HOUR * MILLI, MILLI);
    assertThat(clock.read(MILLI)).isEqualTo(START + 1);
  }

  @Test
  void manyEntriesInAMillisecondLoseNoTime() {
    runningFrom(START);
    for (long micros = 0; micros <= 1_000_000; micros += 70) {
      clock.write(micros * 1000);
    }
    assertThat(clock.read(1000 * MILLI)).isEqualTo(START + 1000);
  }

  @Test
  void theNextLeaderContinuesTheTimeWithoutAJump() {
    LogClock next = new LogClock();
    Random random = new Random(1);
    runningFrom(START);
    long written = START;
    long at = 0;
    for (int i = 0; i < 1000; i++) {
      clock.setRealTime(START + random.nextLong(-HOUR, HOUR), at);
      next.setRealTime(START + random.nextLong(-HOUR, HOUR), at);
      final long since = at;
      at += random.nextLong(10_000 * MILLI);
      long time = clock.write(at);
      assertThat(time - written).isBetween(
          (at - since) / MILLI * 9 / 10 - 2, (at - since) / MILLI * 101 / 100 + 2);
      written = time;
      next.onEntry(time, at);
      next.onEntry(time, at + MILLI);
      assertThat(next.age(at)).as("heard of again it is not younger").isZero();
    }
    at += HOUR * MILLI;
    next.clearRealTime();
    assertThat(next.write(at)).isEqualTo(written + HOUR);
  }

  @Test
  void theAgeOfAnOldEntryIsLearnedFromOthers() {
    clock.onEntry(START, HOUR * MILLI);
    clock.onReportedAge(START + 5, 9 * HOUR * MILLI, HOUR * MILLI);
    assertThat(clock.read(HOUR * MILLI)).as("a later entry says nothing").isEqualTo(START);
    clock.onReportedAge(0, 9 * HOUR * MILLI, HOUR * MILLI);
    assertThat(clock.running()).as("an empty log says nothing").isFalse();
    clock.onReportedAge(START, 2 * HOUR * MILLI, HOUR * MILLI);
    assertThat(clock.read(HOUR * MILLI)).isEqualTo(START + 2 * HOUR);
    clock.onReportedAge(START, Long.MAX_VALUE, HOUR * MILLI);
    assertThat(clock.read(HOUR * MILLI)).as("nonsense").isEqualTo(START + 2 * HOUR);
  }

  @Test
  void withoutTheNewestEntryTheTimeIsUnknown() {
    clock.onEntry(START, 0);
    clock.onReportedAge(START + 1, 0, MILLI);
    assertThat(clock.running()).isFalse();
    clock.onEntry(START + 1, 2 * MILLI);
    clock.onReportedAge(START + 1, 5 * MILLI, 2 * MILLI);
    assertThat(clock.running()).isTrue();
    assertThat(clock.age(2 * MILLI)).isEqualTo(5 * MILLI);
  }

  @Test
  void afterARestartItIsNeverEarlierThanTheNewestEntry() {
    clock.onEntry(START, 0);
    assertThat(clock.running()).isFalse();
    clock.resume(START - HOUR, 0);
    assertThat(clock.running()).isTrue();
    assertThat(clock.read(0)).isEqualTo(START);
  }
}
