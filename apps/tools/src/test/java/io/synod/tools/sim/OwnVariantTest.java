package io.synod.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.broadcast.BroadcastSettings;
import io.synod.server.Main;
import io.synod.testkit.simulator.SimulatedCluster;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import io.synod.tools.load.CountingMachine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator and the commands take variant files and mixtures. */
@Tag("slow")
class OwnVariantTest {
  private static final Path GEO = Path.of("../..", "examples", "geo", "geo.properties");

  private final StringWriter out = new StringWriter();
  @TempDir
  private Path directory;

  /** Words in single quotes may contain blanks. */
  private int run(String line) {
    out.getBuffer().setLength(0);
    PrintWriter printed = new PrintWriter(out, true);
    return Main.commandLine().setOut(printed).setErr(printed).execute(
        Pattern.compile("'[^']*'|\\S+").matcher(line).results()
            .map(word -> word.group().replace("'", "")).toArray(String[]::new));
  }

  private JsonNode json() throws IOException {
    String[] lines = out.toString().strip().split("\n");
    return new ObjectMapper().readTree(lines[lines.length - 1]);
  }

  private String file(String... lines) throws IOException {
    return Files.write(directory.resolve("my own.properties"), List.of(lines)).toString();
  }

  @Test
  void thePageShowsTheExample() throws IOException {
    assertThat(Files.readString(Path.of("../..", "docs", "own-variant.md")))
        .contains("```properties\n" + Files.readString(GEO) + "```");
  }

  @Test
  void noSeedReplacesWhatTheFileChooses() throws IOException {
    String own = file("synod.election = lease", "synod.broadcast.batch-bytes = 3K");
    List<String> seen = new ArrayList<>();
    for (int seed = 1; seed <= 12; seed++) {
      Simulation.of(new Variants().named(own)).seed(seed).nodes(3).seconds(0.01).sabotage(parts -> {
        seen.add(parts.context().initialConfiguration().quorum() + " "
            + parts.context().settings().get(BroadcastSettings.BATCH_BYTES));
        return parts;
      }).run();
    }
    assertThat(seen).isNotEmpty().containsOnly("majority 3072");
    assertThat(new Variants().named(own).election().name()).isEqualTo("lease");
  }

  @Test
  void onlyNumbersOfNodesThatFitTheQuorumsAreDrawn() throws IOException {
    SimulatedCluster<CountingMachine> cluster = SimulatedCluster.of(CountingMachine::new)
        .commands(random -> new byte[8]).seconds(0.1)
        .variant(file("synod.quorum = flexible:read=3,write=1"));
    for (int seed = 1; seed <= 4; seed++) {
      assertThat(cluster.run(seed).nodes()).isEqualTo(3);
    }
    assertThatThrownBy(() -> cluster.nodes(5).run(1)).hasMessageContaining("cannot have 5 nodes");
    assertThat(cluster.set("synod.quorum", "flexible:read=4").run(1).nodes()).isEqualTo(5);
  }

  @Test
  void theReplayLinesOfAFileRepeatTheFailure() throws IOException {
    String own = file("synod.quorum = flexible:read=3,write=2");
    assertThat(run("sim --variant '" + own + "' --sabotage write-quorum-too-small --sim-seconds 1"
        + " --shrink-runs 4 --json")).isEqualTo(1);
    JsonNode found = json();
    for (String field : List.of("replay", "shrunkReplay")) {
      assertThat(run(found.get(field).asText().substring("synod ".length())
          + " --shrink-runs 0 --json")).as("%s", out).isEqualTo(1);
      assertThat(json().get("firstFailingVariant").asText()).isEqualTo(own);
    }
  }

  @Test
  void commasSeparateVariantsButNotParameters() throws IOException {
    List<String> all =
        List.of("flexible:read=2,write=2", file("synod.variant = abd"), "witness+plain");
    assertThat(run("sim --sim-seconds 0.1 --json --variant '" + String.join(",", all) + "'"))
        .as("%s", out).isZero();
    assertThat(json().get("variants").fieldNames()).toIterable().containsExactlyElementsOf(all);
  }

  @ParameterizedTest
  @ValueSource(strings = {"explain", "sim", "demo", "bench", "compare", "play", "variants"})
  void eachCommandReadsTheFile(String command) throws IOException {
    assertThat(run(command + " --variant '" + file("synod.data = here") + "'")).isEqualTo(2);
    assertThat(out.toString()).contains("own.properties:1: synod.data belongs to a node");
  }

  @Test
  void checkConfigSaysWhereEachKeyComesFrom() throws IOException {
    assertThat(run("check-config --json " + GEO.resolveSibling("n6.properties"))).isZero();
    assertThat(json().at("/origins/synod.quorum").asText()).isEqualTo("variant " + GEO + ":3");
    assertThat(json().get("warnings")).isEmpty();
  }

  @Test
  void checkConfigNamesAPreferredLeaderThatIsNoMember() throws IOException {
    assertThat(run("check-config --json -D synod.election.prefer=n2,n9 "
        + GEO.resolveSibling("n6.properties"))).isZero();
    assertThat(json().get("warnings")).singleElement().asString().contains("prefer names n9");
  }

  @Test
  void theSimulatorTakesNamesWithCapitals() throws IOException {
    assertThat(run("sim --sim-seconds 0.1 --json --variant Paxos+Lease,Witness"))
        .as("%s", out).isZero();
    assertThat(json().get("variants").fieldNames()).toIterable()
        .containsExactly("paxos+lease", "witness");
  }

  @Test
  void playChecksAVariantWithAsManyNodesAsTheExampleHas() throws IOException {
    assertThat(run("play --nodes 6 --variant '" + file("synod.quorum = flexible:read=3,write=3")
        + "'")).isEqualTo(2);
    assertThat(out.toString()).contains("with --nodes 6", "n6");
  }
}
