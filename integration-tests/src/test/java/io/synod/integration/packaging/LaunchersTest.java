package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Examples;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./synod} and {@code bin/synod} without jars: the JVM prints its flags, and ends. */
class LaunchersTest {
  private static final String PRINT = " -XX:+PrintCommandLineFlags -version";

  @TempDir
  private Path directory;

  @BeforeEach
  void install() throws IOException {
    copy("apps/packaging/package/bin/synod", "bin/synod");
    copy("apps/packaging/package/bin/jvm-options.sh", "bin/jvm-options.sh");
    copy("synod", "synod");
    copy("apps/packaging/package/bin/jvm-options.sh", "target/launch/1/jvm-options.sh");
    Files.writeString(directory.resolve("target/launch/1/commit"), "");
    Files.writeString(directory.resolve("target/launch/current"), "1");
    Files.writeString(directory.resolve("flags"), "# -XX:+UseZGC\n-XX:+UseG1GC\n");
  }

  private void copy(String from, String to) throws IOException {
    Files.createDirectories(directory.resolve(to).getParent());
    Files.copy(
        Examples.root().resolve(from), directory.resolve(to), StandardCopyOption.COPY_ATTRIBUTES);
  }

  private String flags(String launcher, String variable, String value) throws Exception {
    Map<String, String> environment = new HashMap<>(
        Map.of("JAVA_HOME", System.getProperty("java.home"), "SYNOD_JAVA_OPTS", PRINT));
    environment.merge(variable, value, (print, own) -> own + print);
    try (ServerProcess java =
        ServerProcess.start(directory, List.of(launcher, "server"), environment)) {
      assertThat(java.exitCode(ChildProcess.TIMEOUT.toMillis())).as(java.out() + java.err())
          .hasValue(0);
      return java.out();
    }
  }

  @ParameterizedTest
  @CsvSource({
      "SYNOD_JAVA_OPTS, -Xmx2g, Parallel", "SYNOD_JAVA_OPTS, -Xmx2g -XX:+UseZGC, Z",
      "SYNOD_JAVA_OPTS, -XX:+UseGCOverheadLimit, Parallel", "SYNOD_JAVA_OPTS, @flags, G1",
      "JAVA_TOOL_OPTIONS, -XX:+UseSerialGC, Serial", "JDK_JAVA_OPTIONS, -XX:+UseG1GC, G1"})
  void bothGiveTheSameFlagsWithTheCollectorOfTheUser(
      String variable, String value, String collector) throws Exception {
    assertThat(flags("bin/synod", variable, value))
        .contains("-XX:+Use" + collector + "GC ", "-XX:+ExitOnOutOfMemoryError")
        .isEqualTo(flags("./synod", variable, value));
  }

  @Test
  void theCacheOfAnEarlierReleaseChangesNoFlag() throws Exception {
    Files.createDirectory(directory.resolve("cache"));
    assertThat(flags("bin/synod", "SYNOD_CACHE", "cache"))
        .isEqualTo(flags("./synod", "SYNOD_CACHE", "cache"));
  }
}
