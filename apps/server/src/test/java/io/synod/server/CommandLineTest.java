package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.model.Release;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CommandLineTest {
  private static final String CLOSED = FreePorts.HOST + ":" + FreePorts.one();
  private static final String EXAMPLE = "../../examples/cluster/n1.properties";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir
  private Path directory;

  private int run(String... args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return Main.commandLineFor(args)
        .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(args);
  }

  private JsonNode lastLine() throws IOException {
    String[] lines = out.toString().strip().split("\n");
    return new ObjectMapper().readTree(lines[lines.length - 1]);
  }

  @Test
  void everyCommandShowsItsVersion() {
    assertThat(run("--version")).isZero();
    assertThat(out.toString()).startsWith("synod ").contains("Java ")
        .contains("commit " + Release.current().commit());
    assertThat(run("members", "list", "--version")).isZero();
    assertThat(out.toString()).startsWith("synod ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nosuch", "server", "server --config", "config --format odd",
      "status", "status --server nonsense", "members --server nonsense list", "members list",
      "leader show", "log", "log verify", "check-config", "disk-server",
      "disk-server --listen here --data .", "history",
      "history check", "history check nosuch.jsonl"})
  void wrongUsageReturnsTwoAndOneSentence(String words) {
    assertThat(run(words.isEmpty() ? new String[0] : words.split(" "))).isEqualTo(2);
    assertThat(err.toString()).startsWith("synod: ").doesNotContain("Exception");
  }

  @Test
  void checkConfigReportsEveryError() throws IOException {
    Path good = write("good.properties", "synod.node = n1\nsynod.members = n1@127.0.0.1:7371\n"
        + "synod.data = " + directory.resolve("n1") + "\nsynod.resp.timeout = 3s\n");
    assertThat(run("check-config", good.toString())).isZero();
    assertThat(out.toString()).contains("synod.consensus");
    assertThat(run("check-config", good.toString(), "--json")).isZero();
    assertThat(lastLine().path("valid").asBoolean()).isTrue();
    assertThat(lastLine().path("modules").path("synod.consensus").asText()).isEqualTo("fast");
    Path bad = write("bad.properties", "synod.node = n1\nsynod.resp.tiemout = 3s\n"
        + "synod.resp.threads = 99999\n");
    assertThat(run("check-config", bad.toString(), "--json")).isEqualTo(2);
    assertThat(lastLine().path("valid").asBoolean()).isFalse();
    assertThat(lastLine().path("errors").toString())
        .contains("synod.resp.tiemout").contains("synod.resp.timeout")
        .contains("synod.resp.threads").contains("synod.members");
    assertThat(run("server", "--config", bad.toString())).isEqualTo(2);
    assertThat(err.toString()).contains("synod.resp.tiemout").contains("synod.resp.threads");
    assertThat(run("check-config", directory.resolve("none.properties").toString())).isEqualTo(2);
    assertThat(err.toString()).contains("none.properties");
  }

  @Test
  void checkConfigReportsTheErrorsOfNodeAndServerTogether() throws IOException {
    assertThat(run("check-config", EXAMPLE, "--json", "-D", "synod.resp.listen=nope",
        "-D", "synod.admin.listen=nope", "-D", "synod.storage=foo")).isEqualTo(2);
    assertThat(lastLine().path("errors")).hasSize(3);
    assertThat(err.toString()).contains("synod.resp.listen", "synod.admin.listen", "synod.storage");
  }

  @Test
  void twoPortsNeedTwoAddresses() {
    assertThat(run("check-config", EXAMPLE, "-D", "synod.resp.listen=127.0.0.1:8371")).isEqualTo(2);
    assertThat(err.toString()).contains("synod.resp.listen", "synod.admin.listen", "same port");
    assertThat(run("check-config", EXAMPLE, "-D", "synod.resp.listen=localhost:7371")).isEqualTo(2);
    assertThat(err.toString()).contains("synod.listen", "synod.resp.listen", "same port");
    assertThat(run("check-config", EXAMPLE, "-D", "synod.resp.listen=127.0.0.2:8371")).isZero();
    assertThat(run("check-config", EXAMPLE, "-D", "synod.resp.listen=127.0.0.1:0",
        "-D", "synod.admin.listen=127.0.0.1:0")).isZero();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  @Test
  void theExampleConfigurationIsValidForEveryNode() {
    for (int i = 1; i <= 6; i++) {
      assertThat(run("check-config", "../../examples/cluster/n" + i + ".properties"))
          .as(err.toString()).isZero();
    }
  }

  @Test
  void explainDescribesAVariantOrAFile() throws IOException {
    assertThat(run("explain", "--variant", "cheap", "--nodes", "5", "--json")).isZero();
    assertThat(lastLine().path("modules").path("synod.quorum").asText()).isEqualTo("cheap");
    assertThat(lastLine().path("tolerates").asInt()).isEqualTo(2);
    assertThat(lastLine().path("messageDelays").asInt()).isEqualTo(2);
    assertThat(lastLine().path("forcedLogs").asInt()).isEqualTo(1);
    assertThat(lastLine().path("assumptions")).isNotEmpty();
    assertThat(run("explain", "--variant", "vertical", "--nodes", "3", "--json")).isZero();
    assertThat(lastLine().path("tolerates").asInt()).isEqualTo(2);
    for (String passive : List.of("summer", "cas", "leased")) {
      assertThat(run("explain", "--variant", passive, "--nodes", "2", "--json"))
          .as(err.toString()).isZero();
      assertThat(lastLine().path("acceptors").toString()).as(passive).contains("d1", "d2", "d3")
          .doesNotContain("n1");
      assertThat(lastLine().path("tolerates").asInt()).as("of three").isEqualTo(1);
    }
    assertThat(run("explain", "--variant", "classic")).isZero();
    assertThat(out.toString()).contains("└─ synod.broadcast = pipelined")
        .contains("fsyncs one after the other");
    assertThat(run("explain")).isEqualTo(2);
    assertThat(run("explain", "--variant", "multi-paxo")).isEqualTo(2);
    assertThat(err.toString()).contains("did you mean multi-paxos?");
  }

  @Test
  void explainDescribesAtomicRegisters() throws IOException {
    assertThat(run("explain", "--variant", "abd", "--nodes", "5", "--json")).isZero();
    assertThat(lastLine().path("modules").fieldNames()).toIterable()
        .containsExactly("synod.quorum", "synod.storage", "synod.transport");
    assertThat(lastLine().path("tolerates").asInt()).isEqualTo(2);
    assertThat(lastLine().path("messageDelays").asInt()).isEqualTo(4);
    assertThat(lastLine().path("forcedLogs").asInt()).isEqualTo(2);
    assertThat(lastLine().path("assumptions").toString()).doesNotContain("leader");
    assertThat(run("explain", "--variant", "abd", "-D", "synod.abd.writer=n2", "--json")).isZero();
    assertThat(lastLine().path("messageDelays").asInt()).isEqualTo(2);
    assertThat(lastLine().path("smallestLoss").toString()).isEqualTo("[\"n2\"]");
    assertThat(run("explain", "--variant", "abd")).isZero();
    assertThat(out.toString()).contains("└─ synod.quorum = majority", "message delays of a write");
  }

  @Test
  void explainShowsTheLoadOfEachNode() throws IOException {
    assertThat(run("explain", "--variant", "fall", "--json")).isZero();
    assertThat(lastLine().path("load").path("commands").path("load").asDouble())
        .isCloseTo(2.0 / 3, within(1e-6));
    assertThat(run("explain", "--variant", "fall", "--speeds", "n1=1000,n2=500,n3=100", "--json"))
        .isZero();
    JsonNode commands = lastLine().path("load").path("commands");
    assertThat(commands.path("capacity").asDouble()).isCloseTo(600, within(1e-6));
    assertThat(commands.path("utilisation").path("n1").asDouble()).isCloseTo(0.6, within(1e-6));
    assertThat(commands.path("sentToAll").asDouble()).isEqualTo(500);
    assertThat(run("explain", "--variant", "fall", "--speeds", "n1=1000,n2=500,n3=100")).isZero();
    assertThat(out.toString()).contains("capacity: commands 600 per second");
    for (String wrong : List.of("n1=1,n2=1", "n1=1,n2=1,n3=x", "n1=1,n2=1,n3=0",
        "n1=1,n2=1,n3=1,n4=1")) {
      assertThat(run("explain", "--variant", "fall", "--speeds", wrong)).as(wrong).isEqualTo(2);
      assertThat(err.toString()).contains("--speeds");
    }
  }

  @Test
  void explainServesScriptsOfEarlierReleases() throws IOException {
    assertThat(run("explain", "--variant", "cheap", "--speeds", "n1=9,n2=9,n3=1", "--json",
        "-D", "synod.learn=all")).isZero();
    assertThat(lastLine().path("reads").path("FOLLOWER").asText()).contains("round trip");
    assertThat(err.toString()).containsOnlyOnce("synod.votes.to");
  }

  @Test
  void explainShowsIdleAuxiliaries() throws IOException {
    assertThat(run("explain", "--variant", "cheap-paxos", "--json")).isZero();
    assertThat(lastLine().path("load").path("commands").path("shares"))
        .isEqualTo(new ObjectMapper().readTree("{\"n1\": 1.0, \"n2\": 1.0}"));
  }

  @Test
  void explainGivesEachAcceptorOfVerticalPaxosAllReads() throws IOException {
    assertThat(run("explain", "--variant", "vertical-paxos", "--json")).isZero();
    assertThat(lastLine().path("load").path("reads").path("shares")).isNotEmpty()
        .allSatisfy(share -> assertThat(share.asDouble()).isEqualTo(1.0));
  }

  @Test
  void configAndVariantsListAllKeysAndPlugins() throws IOException {
    assertThat(run("config", "--json")).isZero();
    assertThat(lastLine().path("keys").findValuesAsText("key"))
        .contains("synod.resp.listen", "synod.admin.listen", "synod.node", "synod.variant");
    assertThat(run("config", "--format", "markdown")).isZero();
    assertThat(out.toString()).contains("| --- |");
    assertThat(run("variants", "--json")).isZero();
    assertThat(lastLine().path("variants").findValuesAsText("name"))
        .containsExactlyInAnyOrder("multi-paxos", "paxos", "crash-stop", "diskless", "cheap-paxos",
            "unstable-processes", "disk-paxos", "sql", "shared-storage", "vertical-paxos", "abd");
    assertThat(lastLine().path("slots").path("synod.storage").findValuesAsText("name"))
        .contains("file", "memory");
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "variants", "explain --variant multi-paxos",
      "explain --variant disk-paxos", "explain --variant abd"})
  void tablesFitIntoATerminal(String command) {
    assertThat(run(command.split(" "))).isZero();
    assertThat(out.toString().lines().filter(line -> line.matches("-+(  -+)+")))
        .isNotEmpty().allMatch(line -> line.length() <= 100);
  }

  @Test
  void statusAndSnapshotAskTheAdminPort() throws IOException {
    FakeNode node = new FakeNode();
    try (AdminServer admin = new AdminServer(
        node, new ServerMetrics(), Settings.DEFAULTS)) {
      String address = "127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0));
      assertThat(run("status", "--server", address)).isZero();
      assertThat(out.toString()).contains("ballot").contains("node://127.0.0.1:7371");
      assertThat(run("status", "--server", address, "--json")).isZero();
      assertThat(lastLine().path("node").asText()).isEqualTo("n1");
      assertThat(run("members", "list", "--server", address)).isZero();
      assertThat(out.toString()).contains(" 127.0.0.1:7371");
      assertThat(run("snapshot", "--server", address, "--json")).isZero();
      assertThat(lastLine().path("bytes").asLong()).isEqualTo(123);
      assertThat(run("verify", "--server", address, "--json")).isEqualTo(1);
      assertThat(lastLine().path("differing")).hasToString("[\"n3\"]");
      assertThat(lastLine().at("/replicas/3/problem").asText()).isEqualTo("it did not answer");
      assertThat(run("verify", "--server", address)).isEqualTo(1);
      assertThat(out.toString()).containsPattern("n3 +1 +bb");
      assertThat(err.toString()).contains("differ at instance 5");
      Path backup = directory.resolve("backup.gz");
      assertThat(run("backup", "--server", address, backup.toString())).as("not a backup")
          .isEqualTo(1);
      assertThat(backup).doesNotExist();
      try (InputStream in =
          new GZIPInputStream(Files.newInputStream(directory.resolve("backup.gz.part")))) {
        assertThat(in.readAllBytes()).hasSize(FakeNode.BACKUP_LENGTH);
      }
      admin.close();
      assertThat(run("status", "--server", address)).isEqualTo(1);
      assertThat(err.toString()).contains(address);
    } finally {
      node.close();
    }
  }

  @Test
  void theShellCompletesCommandsAndOptions() throws Exception {
    assertThat(run("generate-completion")).isZero();
    Path script = write("completion.bash", out.toString());
    assertThat(completed(script, "mem")).isEqualTo("members");
    assertThat(completed(script, "members", "--ser")).isEqualTo("--server");
  }

  private static String completed(Path script, String... words) throws Exception {
    Process bash = new ProcessBuilder("bash", "-c", "source \"$0\"; COMP_WORDS=(synod "
        + String.join(" ", words) + "); COMP_CWORD=" + words.length
        + "; _complete_synod; echo ${COMPREPLY[*]}", script.toString())
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  @Test
  void logWithoutAStoreIsWrongUsage() {
    assertThat(run("log", "verify", directory.toString())).isEqualTo(2);
    assertThat(err.toString()).contains(directory.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"status --server %s", "members list", "log verify missing",
      "status --nosuch", "leader show --server %s", "members cancel --server %s"})
  void aFailedCommandPrintsOneJsonObjectWithTheError(String pattern) throws IOException {
    String words = pattern.formatted(CLOSED);
    assertThat(run(words.split(" "))).isNotZero();
    assertThat(out.toString()).isEmpty();
    assertThat(run((words + " --json").split(" "))).isNotZero();
    assertThat(out.toString()).hasLineCount(1);
    assertThat("synod: " + lastLine().path("error").asText()).isEqualTo(err.toString().strip());
  }

  @Test
  void errorsOfFilesAndConnectionsAreDescribedInWords() throws IOException {
    String file = write("afile", "no backup").toString();
    String missing = directory.resolve("nope/b.gz").toString();
    assertThat(run("keys", "init", "--dir", file)).isEqualTo(2);
    assertThat(err.toString()).contains("--dir " + file + ": this is not a directory");
    assertThat(run("backup", "--server", CLOSED, missing)).isEqualTo(2);
    assertThat(err.toString()).contains(missing + ": no such file").doesNotContain(".part");
    assertThat(run("backup", "--server", CLOSED, file + ".gz")).isOne();
    assertThat(Path.of(file + ".gz.part")).as("nothing has arrived").doesNotExist();
    assertThat(run("restore", "--config", EXAMPLE, missing)).isEqualTo(2);
    assertThat(err.toString()).contains(missing + ": no such file");
    assertThat(run("restore", "--config", EXAMPLE, file)).isEqualTo(2);
    assertThat(err.toString()).contains(file).doesNotContain("Exception");
    assertThat(run("status", "--server", CLOSED)).isOne();
    assertThat(err.toString()).contains(CLOSED).doesNotContain("Exception");
  }

  @Test
  void theHelpOfAPlanDoesNotPromiseAChange() {
    assertThat(run("members", "plan", "add", "--help")).isZero();
    assertThat(out.toString()).contains("changes nothing").doesNotContain("Adds a member");
    assertThat(run("members", "add", "--help")).isZero();
    assertThat(out.toString()).contains("Adds a member");
  }
}
