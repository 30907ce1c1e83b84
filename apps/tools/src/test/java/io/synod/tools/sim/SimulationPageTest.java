package io.synod.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.oracle.Exemption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulationPageTest {
  @Test
  void theDocumentationExplainsEveryExemption() throws IOException {
    assertThat(Files.readString(Path.of("../..", "docs", "simulation.md"))).contains(
        Stream.of(Exemption.values()).map(each -> "| `" + each.label() + "` |").toList());
  }
}
