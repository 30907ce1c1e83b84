package io.synod.tools.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The resources of servers, and their limits. */
class UsageTest {
  private static final Usage START = new Usage(200, 40, 100, 5);

  @Test
  @EnabledOnOs(OS.LINUX)
  void readsTheUsageOfAProcess(@TempDir Path data) throws Exception {
    Files.createFile(data.resolve("segment"));

    Usage own = Usage.of(ProcessHandle.current().pid(), data).orElseThrow();

    assertThat(own.memory()).isPositive();
    assertThat(own.threads()).isPositive();
    assertThat(own.openFiles()).isPositive();
    assertThat(own.files()).isEqualTo(1);
  }

  @Test
  void smallGrowthIsAccepted() {
    assertThat(new Usage(400, 60, 150, 50).growth(START)).isEmpty();
  }

  @Test
  void largeGrowthIsFound() {
    assertThat(new Usage(200, 40, 251, 5).growth(START))
        .contains("251 open files; at the start 100");
    assertThat(new Usage(200, 131, 100, 5).growth(START)).contains("131 threads; at the start 40");
    assertThat(new Usage(200, 40, 100, 61).growth(START)).contains("61 files; at the start 5");
  }
}
