package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.peers.timing.Durations;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
  private final ManualHost host = new ManualHost();
  private final DiskWatch disk = new DiskWatch(host.context, new HostRecords(host.context));

  @Test
  void anAnswerThatWaitsForABusyLoopDoesNotCountAgainstTheDisk() {
    tickWhileOnly(host::endSyncs);
    host.runLoop();

    assertThat(disk.problem()).isEmpty();
    assertThat(disk.warning()).isEmpty();
  }

  @Test
  void aBusyLoopStillNoticesThatTheDiskHangsUntilItAnswers() {
    tickWhileOnly(() -> {});
    host.runLoop();
    assertThat(disk.hangs()).isTrue();

    host.endSyncs();
    host.runLoop();

    assertThat(disk.hangs()).isFalse();
  }

  private void tickWhileOnly(Runnable working) {
    for (int i = 0; i < 50; i++) {
      disk.tick(Durations.WATCH / 5);
      working.run();
    }
  }
}
