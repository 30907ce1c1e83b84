package io.synod.node.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.time.ClockReading.Agreement;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The range on which most clocks agree, by Marzullo's algorithm. */
class ClockReadingTest {
  private static ClockReading of(long millis, long error) {
    return new ClockReading(LayerHarness.N1, millis, error);
  }

  @Test
  void theRangeOnWhichMostClocksAgreeIsFound() {
    List<ClockReading> clocks = List.of(of(10, 2), of(12, 1), of(11, 1));
    assertThat(ClockReading.agreement(clocks, 2)).contains(new Agreement(11, 12));
    clocks = List.of(of(10, 2), of(12, 1), of(15, 1));
    assertThat(ClockReading.agreement(clocks, 2)).contains(new Agreement(11, 12));
  }

  @Test
  void oneWrongClockDoesNotCount() {
    List<ClockReading> clocks = List.of(of(9_000_000, 5), of(100, 5), of(104, 5));
    Agreement agreement = ClockReading.agreement(clocks, 2).orElseThrow();
    assertThat(agreement).isEqualTo(new Agreement(99, 105));
    assertThat(agreement.has(clocks.get(0))).isFalse();
    assertThat(agreement.has(clocks.get(1))).isTrue();
  }

  @Test
  void tooFewClocksDoNotAgree() {
    assertThat(ClockReading.agreement(List.of(of(100, 5), of(200, 5), of(300, 5)), 2)).isEmpty();
    assertThat(ClockReading.agreement(List.of(of(100, 5)), 2)).isEmpty();
    assertThat(ClockReading.agreement(List.of(of(100, 5)), 1)).contains(new Agreement(95, 105));
  }
}
