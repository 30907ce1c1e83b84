package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quorum system in {@code docs/simulation.md}, compiled into a jar and simulated. */
@Tag("slow")
class CustomQuorumsTest {
  private static final String TIE = "&& voted.contains(acceptors.get(0))";

  @TempDir
  private Path directory;

  private static String documented() throws IOException {
    String page = Files.readString(Examples.root().resolve("docs/simulation.md"));
    int begin = page.indexOf("```java\nimport io.synod") + "```java\n".length();
    return page.substring(begin, page.indexOf("```", begin));
  }

  private Path jar(String source) throws IOException {
    Path file = Files.writeString(directory.resolve("Half.java"), source);
    Path classes = directory.resolve("half");
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve("io.synod.api.plugin.Plugin"), "Half\n");
    use("javac", "-cp", System.getProperty("java.class.path"), "-proc:none", "-d",
        classes.toString(), file.toString());
    Path jar = directory.resolve("half.jar");
    use("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
    return jar;
  }

  private static void use(String tool, String... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments))
        .as(tool + ": " + said).isZero();
  }

  private ChildProcess.Result simulate(String source) throws IOException {
    try (ChildProcess child = ChildProcess.start(directory, List.of(jar(source)), "sim",
        "--variant", "half", "--nodes", "4", "--seeds", "1-10", "--sim-seconds", "2",
        "--shrink-runs", "0", "--diagram", "run.html", "--json")) {
      return child.result();
    }
  }

  @Test
  void theDocumentedQuorumSystemPassesAllOracles() throws IOException {
    ChildProcess.Result result = simulate(documented());
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.lastLine()).contains("\"seeds\":10", "\"violations\":0");
  }

  @Test
  void theSimulatorFindsAndDrawsTheBugWithoutTheTieBreak() throws IOException {
    assertThat(documented()).contains(TIE);
    ChildProcess.Result result = simulate(documented().replace(TIE, ""));
    assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(1);
    assertThat(result.out())
        .contains("replay: synod sim --variant half", "--nodes 4");
    assertThat(directory.resolve("run.html")).content().contains("violation");
  }
}
