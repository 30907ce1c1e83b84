package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.Limits;
import io.synod.legacy.OldLog;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Commands of an earlier release, and snapshots of a later one. */
class OtherFormatsTest {
  private final Machine kv = new Machine();

  @Test
  void aValueInAnOldLogGrowsAsFarAsItDidInThatRelease() {
    kv.logFormat = OldLog.FORMAT;
    kv.limit(Limits.MAX_RESULT_BYTES, Limits.MAX_BYTES);
    kv.apply("SET", "k", "x".repeat(OldLog.MAX_VALUE_BYTES - 1));
    assertThat(kv.apply("APPEND", "k", "xx")).startsWith("-ERR");
    assertThat(kv.apply("APPEND", "k", "x")).isEqualTo(":" + OldLog.MAX_VALUE_BYTES);
  }

  @Test
  void aSnapshotOfALaterFormatIsRefusedWithBothVersions() throws IOException {
    byte[] snapshot = kv.snapshot();
    snapshot[Long.BYTES - 1] = '4';
    assertThatThrownBy(() -> Machine.restored(snapshot, 0))
        .hasMessageContaining("format version 4, but this release reads version 3");
  }
}
