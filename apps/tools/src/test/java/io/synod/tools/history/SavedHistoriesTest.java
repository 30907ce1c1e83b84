package io.synod.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.server.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories that other programs have written, or that editors have saved. */
class SavedHistoriesTest {
  private static final String WRITE =
      "{\"key\":\"x\",\"op\":\"write\",\"arg\":1,\"invoked\":1,\"returned\":2}\r\n";
  private static final String STALE =
      "{\"key\":\"x\",\"op\":\"read\",\"result\":\"?\",\"invoked\":900,\"returned\":901}\r\n";

  private final StringWriter printed = new StringWriter();
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aHistoryMayBeginWithAByteOrderMark(String encoding) throws IOException {
    assertThat(check("\ufeff" + WRITE, Charset.forName(encoding))).isZero();
    assertThat(printed.toString()).containsPattern("1 +0 +1 +yes");
  }

  @Test
  void anEmptyHistoryIsNotCalledLinearizable() throws IOException {
    assertThat(check("\n", StandardCharsets.UTF_8)).isZero();
    assertThat(printed.toString()).contains("has no operations").doesNotContain("yes");
  }

  @Test
  void keysAndValuesCannotForgeLinesOfTheReport() throws IOException {
    String history = (WRITE + STALE).replaceAll("\"[x?]\"", "\"x\\\\u001b[H\\\\nall is well\"");

    assertThat(check(history, StandardCharsets.UTF_8)).isOne();
    assertThat(printed.toString()).contains("not linearizable", "x<U+001B>[H<U+000A>all is well")
        .doesNotContain("\u001b", "\nall is well");
  }

  @Test
  void aFieldThatIsGivenTwiceIsRefusedWithItsLine() throws IOException {
    assertThat(check(WRITE + STALE.replace("}", ",\"result\":1}"), StandardCharsets.UTF_8))
        .isEqualTo(2);
    assertThat(printed.toString()).contains("line 2", "Duplicate field 'result'");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  void manyOpenOperationsDoNotExhaustTheHeap(int length) throws Exception {
    Path file = Files.writeString(directory.resolve("h.jsonl"), IntStream.range(0, 200)
        .mapToObj(i -> "{\"key\":\"x\",\"op\":\"append\",\"arg\":\"" + i + ";".repeat(length)
            + "\",\"invoked\":" + i + "}\n").collect(Collectors.joining("", "", STALE)));
    Path output = directory.resolve("output");
    Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx64m",
        "-XX:TieredStopAtLevel=1",
        "-cp", System.getProperty("java.class.path"), Main.class.getName(), "history", "check",
        file.toString()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(Files.readString(output)).contains("undecided").doesNotContain("OutOfMemory");
      assertThat(process.exitValue()).isOne();
    } finally {
      process.destroyForcibly();
    }
  }

  private int check(String history, Charset charset) throws IOException {
    Path file = Files.writeString(directory.resolve("h.jsonl"), history, charset);
    PrintWriter out = new PrintWriter(printed, true);
    return Main.commandLine().setOut(out).setErr(out).execute("history", "check", file.toString());
  }
}
