package io.synod.tools;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.server.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands of the development tools, and the help of all commands. */
class ToolsTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir
  private Path directory;

  private int run(String... args) {
    return run(Main.commandLine(), args);
  }

  private int run(CommandLine synod, String... args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return synod
        .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(args);
  }

  private JsonNode lastLine() throws IOException {
    String[] lines = out.toString().strip().split("\n");
    return new ObjectMapper().readTree(lines[lines.length - 1]);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  @Tag("slow")
  @Test
  void everyCommandHasHelpWithAnExample() {
    CommandLine synod = Main.commandLine();
    helpHasAnExample(synod, "", synod);
    assertThat(run("--help")).isZero();
    assertThat(out.toString()).contains("Example: synod ");
  }

  @Test
  void theListOfCommandsHasWholeSentences() {
    assertListedWithSentences(Main.commandLine());
  }

  /** A list of commands shows the first element of each description. */
  private static void assertListedWithSentences(CommandLine of) {
    for (CommandLine command : of.getSubcommands().values()) {
      assertThat(command.getCommandSpec().usageMessage().description()[0])
          .as(command.getCommandSpec().qualifiedName()).endsWith(".");
      assertListedWithSentences(command);
    }
  }

  private void helpHasAnExample(CommandLine synod, String above, CommandLine of) {
    for (CommandLine command : of.getSubcommands().values()) {
      String words = above + command.getCommandName();
      assertThat(run(synod, (words + " --help").split(" "))).isZero();
      assertThat(out.toString()).contains("Example: synod " + words + " ");
      helpHasAnExample(synod, words + " ", command);
    }
  }

  @Tag("slow")
  @Test
  void aRangeOfARunIsDrawn() {
    Path picture = directory.resolve("run.svg");
    assertThat(run("sim", "--seed", "4", "--nodes", "3", "--sim-seconds", "0.1", "--faults", "none",
        "--diagram", picture.toString(), "--from", "20", "--to", "40")).isZero();
    assertThat(picture).content().startsWith("<svg").contains("leads");
    assertThat(run("sim", "--diagram", "run.svg", "--from", "9", "--to", "1")).isEqualTo(2);
  }

  @Tag("slow")
  @Test
  void sabotagesAreListedAndFound() throws IOException {
    assertThat(run("sim", "--sabotage", "list")).isZero();
    assertThat(out.toString()).contains("votes-forgotten", "rule broken");
    assertThat(run("sim", "--sabotage", "deliver-twice", "--seeds", "1-9", "--json")).isOne();
    assertThat(out.toString()).contains("replay: ", "--sabotage deliver-twice",
        "/steps?variant=multi-paxos&seed=" + lastLine().get("firstFailingSeed").asLong()
            + "&sabotage=deliver-twice&nodes=");
    assertThat(lastLine().get("property").asText()).isEqualTo("TotalOrder");
    Path page = Path.of(lastLine().get("diagram").asText());
    assertThat(out.toString()).contains("diagram: " + page);
    assertThat(page).content().contains("TotalOrder", "<svg");
    Files.delete(page);
    assertThat(run("sim", "--sabotage", "nothing")).isEqualTo(2);
    assertThat(err.toString()).contains("no mutation is named 'nothing'");
  }

  /** In the smallest failing run, the same things happen at other times. */
  @Tag("slow")
  @Test
  void aRangeOfAFailingRunIsThatOfTheOriginalRun() throws IOException {
    String failing = "sim --sabotage deliver-twice --seeds 1-9 --shrink-runs 5";
    assertThat(run((failing + " --json").split(" "))).isOne();
    Files.delete(Path.of(lastLine().get("diagram").asText()));
    Matcher violated = Pattern.compile("violated at (\\d+) ms").matcher(out.toString());
    assertThat(violated.find()).isTrue();
    int from = Integer.parseInt(violated.group(1)) - 2;
    Path page = directory.resolve("run.html");
    assertThat(run((failing + " --from " + from + " --diagram " + page).split(" "))).isOne();
    assertThat(page).content().contains("\"kind\":\"violation\"");
    assertThat(run((failing + " --from 9999999 --diagram " + page).split(" "))).isEqualTo(2);
    assertThat(out.toString()).contains("seeds per minute");
  }

  @Test
  void historyCheckReportsContradictoryOperations() throws IOException {
    String set = "{\"op\":\"set\",\"key\":\"x\",\"arg\":\"a\",\"invoked\":1,\"returned\":2}\n";
    String get = "{\"op\":\"get\",\"key\":\"x\",\"result\":\"a\",\"invoked\":3,\"returned\":4}\n";
    String lost = "{\"op\":\"get\",\"key\":\"x\",\"invoked\":5,\"returned\":6}\n";
    assertThat(run("history", "check", write("good.jsonl", set + get).toString(), "--json"))
        .isZero();
    assertThat(lastLine().path("linearizable").asBoolean()).isTrue();
    assertThat(lastLine().path("operations").asInt()).isEqualTo(2);
    String bad = write("bad.jsonl", set + get + lost).toString();
    assertThat(run("history", "check", bad, "--json")).isEqualTo(1);
    assertThat(lastLine().path("linearizable").asBoolean(true)).isFalse();
    assertThat(lastLine().path("key").asText()).isEqualTo("x");
    assertThat(lastLine().path("prefix").asInt()).isEqualTo(3);
    assertThat(lastLine().path("essential")).hasSize(2);
    assertThat(run("history", "check", bad)).isEqualTo(1);
    assertThat(out.toString()).contains("x.read() = null");
    assertThat(run("history", "check", write("odd.jsonl", set + "{}\n").toString())).isEqualTo(2);
    assertThat(err.toString()).contains("odd.jsonl line 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo --keep", "bench --directory", "figures --out"})
  void aFileInsteadOfADirectoryIsWrongUsage(String words) throws IOException {
    Path file = write("afile", "");
    assertThat(run((words + " " + file).split(" "))).isEqualTo(2);
    assertThat(err.toString()).hasLineCount(1).contains(words.split(" ")[1] + " " + file);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"--trace", "--diagram"})
  void aFileThatCannotBeWrittenIsNamedWithTheReason(String option) {
    String file = directory.resolve("nope/run.svg").toString();
    assertThat(run("sim", "--sim-seconds", "0.1", "--faults", "none", option, file)).isOne();
    assertThat(err.toString()).hasLineCount(1).contains(file + ": no such file or directory");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "demo --variant nope | --variant: no variant is named 'nope'; known: multi-paxos",
      "demo --storage nope | --storage: no plugin is named 'nope'; known: file",
      "demo --transport nope | --transport: no plugin is named 'nope'",
      "bench --variant nope | --variant: no variant",
      "bench --variant abd | --variant abd: it has no commands",
      "compare --variant paxos,nope | --variant: no variant",
      "explain --variant nope | --variant: no variant",
      "server --config ../../examples/cluster/n1.properties -D synod.variant=abd | synod.variant"})
  void aWrongNameIsReportedWithTheOptionThatWasTyped(String words, String start) {
    assertThat(run(words.split(" "))).isEqualTo(2);
    assertThat(err.toString()).hasLineCount(1).startsWith("synod: " + start).doesNotContain("()");
  }
}
