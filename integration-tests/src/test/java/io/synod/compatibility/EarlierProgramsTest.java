package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Applications and plugins that were written for release a82f4a2, with their own tests. */
@Tag("slow")
@Tag("releases")
class EarlierProgramsTest {
  static final Path PROGRAMS = Path.of("src/test/programs/a82f4a2").toAbsolutePath();
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir Path directory;

  @Test
  void theirSourcesCompile() throws IOException {
    assertThat(compile().resolve("com/example/names/OldNamesTest.class")).exists();
  }

  /** In a JVM of its own, because today's examples have classes of the same names. */
  @Test
  void theirTestsPassWithThePluginJarOfThatRelease() throws Exception {
    Path classes = compile();
    Path log = directory.resolve("log");
    Path report = Files.createFile(directory.resolve("report"));
    Process tests = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp",
        String.join(File.pathSeparator,
            PROGRAMS.resolve("plugins.jar").toString(), classes.toString(), CLASS_PATH),
        AllTests.class.getName(), classes.toString(), report.toString())
        .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile())
        .start();
    try {
      boolean ended = tests.waitFor(10, TimeUnit.MINUTES);
      assertThat(ended && tests.exitValue() == 0)
          .as("%s%n%s", Files.readString(report), Files.readString(log)).isTrue();
    } finally {
      tests.destroyForcibly();
    }
  }

  private Path compile() throws IOException {
    Path classes = Files.createDirectories(directory.resolve("classes"));
    List<String> arguments = new ArrayList<>(
        List.of("-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH, "-d", classes.toString()));
    for (String folder : List.of("applications", "plugins")) {
      try (Stream<Path> sources = Files.list(PROGRAMS.resolve(folder))) {
        sources.map(Path::toString).forEach(arguments::add);
      }
    }
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler()
        .run(null, messages, messages, arguments.toArray(String[]::new));
    assertThat(status).as(messages.toString(Charset.defaultCharset())).isZero();
    return classes;
  }

  /** Runs all tests in a directory of classes, and writes a report into a file. */
  static final class AllTests {
    private AllTests() {}

    public static void main(String[] arguments) throws IOException {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
          .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(arguments[0]))))
          .build(), listener);
      TestExecutionSummary summary = listener.getSummary();
      try (PrintWriter report = new PrintWriter(arguments[1], Charset.defaultCharset())) {
        summary.printFailuresTo(report);
        summary.printTo(report);
      }
      // A test that fails may leave a node behind, whose threads would keep this JVM alive.
      System.exit(summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0
          ? 0 : 1);
    }
  }
}
