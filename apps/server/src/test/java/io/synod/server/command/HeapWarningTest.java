package io.synod.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.Limits;
import io.synod.replication.limits.ReplicationSettings;
import org.junit.jupiter.api.Test;

class HeapWarningTest {
  private static final long MB = 1 << 20;

  @Test
  void aHeapBelowTheDataLimitCausesAWarning() {
    assertThat(RunningServer.heapWarning(300 * MB, Limits.DEFAULT)).get().asString()
        .contains("its heap has 300M", "SYNOD_JAVA_OPTS=-Xmx2399M", "synod limits set");
    assertThat(RunningServer.heapWarning(2399 * MB, Limits.DEFAULT)).isEmpty();
  }

  @Test
  void aNewNodeComparesItsHeapWithTheLimitsOfItsFile() {
    Settings file = Settings.DEFAULTS.with(ReplicationSettings.MAX_DATA, 10 * MB);
    assertThat(RunningServer.expectedLimits(Limits.DEFAULT, file).dataBytes()).isEqualTo(10 * MB);
    Limits ofTheLog = new Limits(1000, 2000, 3000, 4000);
    assertThat(RunningServer.expectedLimits(ofTheLog, file)).isEqualTo(ofTheLog);
  }
}
