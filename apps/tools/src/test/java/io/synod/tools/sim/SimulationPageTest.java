package io.synod.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.oracle.Exemption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SimulationPageTest {
  @Test
  void eachExemptionLinksToALimitThatUsersAreToldOf() throws IOException {
    String page = Files.readString(Path.of("../..", "docs", "simulation.md"));
    assertThat(Exemption.values()).allSatisfy(each -> assertThat(page)
        .containsPattern("\\| `" + each.label() + "` \\|.*\\]\\([a-z-]+\\.md"));
  }
}
