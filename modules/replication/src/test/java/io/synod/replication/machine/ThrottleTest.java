package io.synod.replication.machine;

import static io.synod.testkit.fake.LayerHarness.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.CallerTime;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ThrottleTest {
  private static final int REPLICAS = 2;

  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final MachineCalls calls = new MachineCalls(context, MachineRunner.AT_ONCE);
  private final Throttle throttle = new Throttle(context, calls, () -> REPLICAS, () -> 2 << 20);
  private int size = 100;

  private int fill() {
    throttle.review();
    int entered = 0;
    for (; throttle.room() > 0; entered++) {
      throttle.entered(size);
    }
    return entered;
  }

  private int fillAndAnswer(Duration each) {
    int entered = fill();
    throttle.applied(entered, entered * each.toNanos());
    for (int i = 0; i < entered; i++) {
      throttle.answered(size);
    }
    return entered;
  }

  @Test
  void theCommandsOfAllNodesTogetherAreASecondOfWork() {
    fillAndAnswer(Duration.ofMillis(10));

    assertThat(fill()).isEqualTo(100 / REPLICAS);
    assertThat(throttle.cause()).get().asString().contains("only 100 commands a second");
  }

  @Test
  void aQuickMachineSoonTakesThousands() {
    for (int i = 0; i < 4; i++) {
      fillAndAnswer(Duration.ofNanos(100));
    }

    assertThat(fill()).isGreaterThan(4_096);
    assertThat(throttle.cause()).isEmpty();
  }

  @Test
  void largeCommandsFillTheBacklogByTheirBytes() {
    size = 1 << 20;

    assertThat(fill()).isEqualTo(2);
  }

  @Test
  void nothingEntersWhileTheMachineLags() {
    calls.decided(at(1));
    harness.advance(Duration.ofNanos(MachineReports.LAG_NANOS).toMillis());

    assertThat(fill()).isZero();

    calls.applied(at(1));
    assertThat(fill()).isPositive();
  }

  @Test
  void aCommandThatWouldTimeOutInTheLogIsTooLate() {
    fillAndAnswer(Duration.ofMillis(10));
    fill();
    throttle.review();

    assertThat(isTooLate(10_000, 9_600)).isTrue();
    assertThat(isTooLate(10_000, 5_000)).isFalse();
    assertThat(isTooLate(400, 0)).as("a fresh command of an impatient caller").isTrue();
  }

  private boolean isTooLate(long timeoutMillis, long usedMillis) {
    return throttle.isTooLate(
        Deadline.of(new CallerTime.Limit(timeoutMillis, usedMillis), harness.nanos(), 0),
        Long.MAX_VALUE);
  }

  @Test
  void anIdleMachineTakesAFreshCommandHoweverShortItsTimeOut() {
    fillAndAnswer(Duration.ofSeconds(1));
    throttle.review();

    assertThat(isTooLate(100, 0)).isFalse();
    assertThat(isTooLate(100, 60)).isTrue();
  }

  @Test
  void aClosingNodeTakesOnlyWhatItCanAwait() {
    fillAndAnswer(Duration.ofSeconds(1));
    throttle.closeAt(harness.nanos() + Duration.ofSeconds(3).toNanos());
    throttle.review();
    assertThat(throttle.isClosed()).isFalse();

    harness.advance(2_000);
    throttle.closeAt(harness.nanos() + Duration.ofSeconds(3).toNanos());
    throttle.review();
    assertThat(throttle.isClosed()).isTrue();
  }

  @Test
  void requestsOnlyWaitForTheirTurnWhileTheMachineMovesAndNoPeerIsQuicker() {
    fillAndAnswer(Duration.ofMillis(10));
    assertThat(throttle.isWorkingOff(() -> false)).as("idle").isFalse();

    calls.decided(at(1));
    harness.advance(100);
    assertThat(throttle.isWorkingOff(() -> true)).isTrue();

    harness.advance(900);
    assertThat(throttle.isWorkingOff(() -> false)).isTrue();
    assertThat(throttle.isWorkingOff(() -> true)).as("a peer keeps up").isFalse();

    harness.advance(1_000);
    assertThat(throttle.isWorkingOff(() -> false)).as("it may hang").isFalse();
  }
}
