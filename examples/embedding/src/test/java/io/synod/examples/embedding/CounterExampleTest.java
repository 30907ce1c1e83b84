package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.cluster.FreePorts;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CounterExampleTest {
  @TempDir Path directory;

  @Test
  void threeNodesCountTogether() throws Exception {
    assertThat(CounterExample.count(directory, freeAddresses(), 60)).isEqualTo(60);
  }

  @Test
  void theCountIsInTheFiles() throws Exception {
    CounterExample.count(directory, freeAddresses(), 10);

    assertThat(CounterExample.count(directory, freeAddresses(), 5)).isEqualTo(15);
  }

  static String freeAddresses() {
    return Stream.of("n1", "n2", "n3").map(node -> node + "@127.0.0.1:" + FreePorts.one())
        .collect(Collectors.joining(","));
  }
}
