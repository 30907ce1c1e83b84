package io.synod.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StolenTimeTest {
  @Test
  void stolenTimeIsAPartOfAllTimeWithoutThatOfGuests() {
    StolenTime before = StolenTime.of("cpu  100 0 50 800 10 0 5 35 7 0");
    StolenTime after = StolenTime.of("cpu  200 0 100 820 10 0 5 65 99 0");
    assertThat(after.percentSince(before)).isEqualTo(15);
  }

  @Test
  void onlyADisturbedRunShouldBeRepeated() {
    StolenTime start = new StolenTime(0, 0);
    assertThat(new StolenTime(3, 100).describeSince(start))
        .contains("3.0 %").doesNotContain("repeat");
    assertThat(new StolenTime(4, 100).describeSince(start)).contains("4.0 %", "repeat the run");
  }

  @Test
  void nothingIsStolenIfTheSystemDoesNotCountIt() {
    assertThat(StolenTime.of("cpu 5 6 7 8").percentSince(StolenTime.of(""))).isZero();
  }
}
