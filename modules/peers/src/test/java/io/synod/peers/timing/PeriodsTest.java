package io.synod.peers.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No legal value of a key makes healthy members look failed. */
class PeriodsTest {
  private static final Setting<Duration> TIMEOUT = Setting.duration(
      "failure-timeout", Duration.ofSeconds(1), Duration.ZERO, Duration.ofHours(1), "for a test");

  private static List<String> warnings(Setting<Duration> key, long millis) {
    return Periods.warnings(
        Settings.DEFAULTS.with(key, Duration.ofMillis(millis)), List.of(TIMEOUT));
  }

  @Test
  void rareReportsAndHeartbeatsAreCappedWithAWarning() {
    assertThat(warnings(Periods.REPORT, 10_000)).singleElement().asString()
        .contains("synod.broadcast.progress-interval = 10000ms", "400ms is used");
    assertThat(warnings(Periods.HEARTBEAT, 10_000)).singleElement().asString()
        .contains("synod.election.heartbeat = 10000ms", "1000ms is used");
  }

  @Test
  void aFailureTimeOutCannotEndBetweenTwoReports() {
    assertThat(warnings(TIMEOUT, 50)).singleElement().asString().contains("300ms is used");
  }

  @Test
  void valuesThatPeersCanBearStay() {
    assertThat(warnings(Periods.REPORT, 400)).isEmpty();
    assertThat(warnings(TIMEOUT, 0)).as("only by command").isEmpty();
  }
}
