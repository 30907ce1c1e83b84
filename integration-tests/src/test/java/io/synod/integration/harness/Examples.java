package io.synod.integration.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The directory of the examples. */
public final class Examples {
  private Examples() {}

  /** The directory of the project, from wherever the tests were started. */
  public static Path root() {
    Path directory = Path.of("").toAbsolutePath();
    while (!Files.isDirectory(directory.resolve("examples/cluster"))) {
      directory = directory.getParent();
      if (directory == null) {
        throw new IllegalStateException("not started inside the project");
      }
    }
    return directory;
  }

  /** Skips a test that needs the jars of the project if no build has created them. */
  public static void assumeJars() {
    assumeTrue(Files.exists(root().resolve("apps/tools/target/synod-tools.jar")),
        "'mvn test' creates no jars: run 'mvn verify'");
  }
}
