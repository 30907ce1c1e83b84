package io.synod.examples.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class GaugesTest {
  @Test
  @Timeout(60)
  void noParcelIsShippedBeforeItIsReceived(@TempDir Path directory) throws Exception {
    List<String> lines = new ArrayList<>();
    Gauges.run(directory, lines::add);
    assertThat(lines).hasSize(5).allMatch(line -> line.matches(".*, in the house [01]"));
  }
}
