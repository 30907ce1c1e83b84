package io.synod.transport.shm;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class MissingFlagTest {
  /** Fails with what a node would say about its configuration. */
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      throw new IllegalStateException(
          String.join("; ", new ShmTransportPlugin().validate(Settings.DEFAULTS)));
    }
  }

  @Test
  void aJvmWithoutTheFlagIsToldWhichOneItNeeds() throws Exception {
    Process plain = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        Application.class.getName()).redirectErrorStream(true).start();
    assertThat(new String(plain.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("needs the JVM flag --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    assertThat(new ShmTransportPlugin().validate(Settings.DEFAULTS)).as("with it").isEmpty();
  }
}
