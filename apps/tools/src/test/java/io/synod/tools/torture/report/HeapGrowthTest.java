package io.synod.tools.torture.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The memory of servers that run for a long time. */
class HeapGrowthTest {
  private static final long MB = 1 << 20;

  @Test
  void theObjectsOfAProcessAreMeasured() {
    assertThat(HeapGrowth.bytes(ProcessHandle.current().pid()).orElseThrow()).isGreaterThan(MB);
  }

  @Test
  void mayGrowALittleButNotMore() {
    assertThat(HeapGrowth.growth(30 * MB, 80 * MB)).isEmpty();
    assertThat(HeapGrowth.growth(30 * MB, 81 * MB))
        .contains("81 MB of objects; in its first minute 30 MB");
  }
}
