package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.Examples;
import io.synod.integration.harness.MadeOnce;
import io.synod.integration.harness.SharedClasses;
import io.synod.tools.cluster.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The launcher and the packages with the jars of the running build, so that no test compiles Synod
 * again. Each is made once for all JVMs of the tests, and again when one of its inputs has changed.
 */
public final class ThisBuild {
  /** Flags for a JVM that ends before the optimizing compiler and parallel collections pay. */
  public static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  /** Saves work at the start. PackagesTest and PublishedArtifactsTest run without these flags. */
  public static final String QUICK_START = " -XX:+UnlockDiagnosticVMOptions"
      + " -XX:-BytecodeVerificationRemote -Dguice_bytecode_gen_option=DISABLED ";

  private static final String TOOLS = "apps/tools/target/";
  private static final String LAUNCHER = """
      mkdir -p target/launch/1
      cp "$ROOT/synod" .
      ln -s "$ROOT"/apps/tools/target/{synod-tools.jar,lib,jvm-options.sh} target/launch/1
      touch target/launch/1/commit
      echo 1 >target/launch/current
      """;

  private ThisBuild() {}

  /** A copy of {@code ./synod} that finds nothing to build. */
  public static Path launcher() {
    return once("launcher", LAUNCHER,
        "synod", TOOLS + "synod-tools.jar", TOOLS + "lib", TOOLS + "jvm-options.sh")
        .resolve("synod");
  }

  /** The class path of {@link #launcher}. */
  public static String classPath() {
    Path home = launcher().resolveSibling("target/launch/1");
    return home + "/synod-tools.jar:" + home + "/lib/*";
  }

  /** For JAVA_TOOL_OPTIONS: a faster start if the class path begins with {@link #classPath}. */
  public static String sharedClasses() {
    return "\"-XX:SharedArchiveFile=" + SharedClasses.archive(classPath()) + "\" -Xlog:cds=off";
  }

  /** The directory with the results of {@code build-packages}. Tests must not change it. */
  public static Path packages() {
    return once("packages",
        "\"$ROOT/apps/packaging/build-packages\" \"$ROOT/apps/server/target\" .",
        "apps/packaging", "docs", "CHANGELOG.md", "LICENSE", "SECURITY.md", "pom.xml",
        "apps/server/target/synod-server.jar", "apps/server/target/lib").resolve("packages");
  }

  /** Returns the directory in which the script has run. */
  private static Path once(String name, String script, String... inputs) {
    Examples.assumeJars();
    Path root = Examples.root();
    return MadeOnce.directory(root.resolve("integration-tests/target/shared").resolve(name),
        Stream.of(inputs).map(root::resolve).toList(), directory -> run(directory, script));
  }

  private static void run(Path directory, String script) throws InterruptedException {
    try (ServerProcess bash = ServerProcess.start(
        directory, List.of("bash", "-ec", script), Map.of("ROOT", Examples.root().toString()))) {
      assertThat(bash.exitCode(TimeUnit.MINUTES.toMillis(10))).as("%s%s", bash.out(), bash.err())
          .hasValue(0);
    }
  }
}
