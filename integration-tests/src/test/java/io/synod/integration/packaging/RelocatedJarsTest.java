package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Other tests also have Netty and Apache Commons under their own names on the class path, so they
 * miss a reference that the build has not relocated.
 */
@Tag("slow")
class RelocatedJarsTest {
  private static List<Path> jars;

  @BeforeAll
  static void findTheClassPathOfTheLauncher() throws IOException {
    Examples.assumeJars();
    Path target = Examples.root().resolve("apps/tools/target");
    try (Stream<Path> libraries = Files.list(target.resolve("lib"))) {
      // The directory can have jars of an earlier build.
      jars = Stream.concat(Stream.of(target.resolve("synod-tools.jar")), libraries.sorted())
          .filter(jar -> !jar.getFileName().toString().matches("(netty|commons-(?!pool)).*"))
          .toList();
    }
  }

  @Test
  void allReferencesOfTheServerAndTheToolsExistOnTheClassPathOfTheLauncher() throws IOException {
    assertThat(BrokenLinks.of(jars, RelocatedJarsTest::isOurs)).isEmpty();
  }

  private static boolean isOurs(String name) {
    return name.startsWith("io/synod/") || name.startsWith("synod/shaded/pipeline/");
  }
}
