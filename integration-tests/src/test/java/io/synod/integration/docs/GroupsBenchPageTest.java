package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The measurements of many groups, made short. */
class GroupsBenchPageTest extends PageTest {
  @Test
  void theThroughputIsReported() {
    assertThat(shell.run(Section.BENCH_GROUPS.commands(
        "--peers.*", "--only throughput --groups 5 --seconds 1"))).contains("commands/s");
  }
}
