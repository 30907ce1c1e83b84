package io.synod.tools.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Programs of the system that faults need. */
class ProgramsTest {
  @Test
  void aMissingProgramIsNamedWithItsPackage() {
    assertThat(Programs.missing(Map.of("sh", "dash"))).isEmpty();
    assertThat(Programs.missing(Map.of("sh", "dash", "no-such-program", "some-package")))
        .contains("the program no-such-program is missing; install the Debian package"
            + " some-package");
  }
}
