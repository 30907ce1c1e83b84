package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.api.model.NodeId;
import io.synod.integration.harness.ClusterShape;
import io.synod.integration.harness.OperatedCluster;
import io.synod.integration.harness.Program;
import io.synod.integration.harness.ServersInProcess.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code members force} refuses and reports. {@code OperatorPagesTest} recovers a lost
 * majority with processes, and {@code ProceduresTest} in each kind of cluster.
 */
@Tag("slow")
class ForceCommandTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final String CONFIRMED = "--accept-data-loss";

  @TempDir
  private Path directory;
  private OperatedCluster cluster;
  private Path target;

  private void start(Program program) throws Exception {
    target = directory.resolve("forced");
    cluster = new OperatedCluster(program, ClusterShape.single(), directory, false);
    cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Result force(String name, String... options) {
    List<String> arguments = new ArrayList<>(List.of("members", "force", "--config",
        cluster.servers.file(N1).toString(), "--cluster", name, "--data", target.toString()));
    arguments.addAll(List.of(options));
    return cluster.servers.run(arguments);
  }

  private void assertRefused(Result result, String... why) {
    assertThat(result.exit()).as(result.text()).isOne();
    assertThat(result.text()).contains(why);
    assertThat(target).doesNotExist();
  }

  @Test
  void theJsonDescribesTheNewCluster() throws Exception {
    start(Program.SERVER);
    cluster.servers.stop(N1);

    JsonNode json = new ObjectMapper().readTree(force("new", CONFIRMED, "--json").succeeded()
        .lines().reduce((before, last) -> last).orElseThrow());

    assertThat(json.path("members").path(0).asText()).isEqualTo("n1");
    assertThat(json.path("skipped").asLong(-1)).isZero();
    cluster.servers.start(N1, Map.of("synod.cluster", "new", "synod.data", target.toString()));
    cluster.assertServes();
    assertThat(cluster.servers.get(N1, "/status").path("era")).isEqualTo(json.path("era"));
  }

  @Test
  void withoutTheConfirmationOptionNoFileIsWritten() throws Exception {
    start(Program.SERVER);
    cluster.servers.stop(N1);

    assertRefused(force("new"), "WHAT MAY BE LOST", CONFIRMED);

    cluster.servers.start(N1, Map.of());
    cluster.assertServes();
  }

  @Test
  void invalidArgumentsAreRefused() throws Exception {
    start(Program.SERVER);
    assertRefused(force("new", CONFIRMED), "in use");

    cluster.servers.stop(N1);
    assertThat(force("old", CONFIRMED).refused()).contains("needs another name");
    assertThat(force("new", "-D", "synod.data=" + directory.resolve("nowhere")).refused())
        .contains("there is no store in");
    Files.createFile(Files.createDirectories(target).resolve("letters.txt"));
    assertThat(force("new", CONFIRMED).refused()).contains(target + " exists");
  }

  @ParameterizedTest(name = "with a snapshot: {0}")
  @ValueSource(booleans = {false, true})
  void theStoreOfAnApplicationNeedsItsStateMachine(boolean snapshot) throws Exception {
    start(Program.APPLICATION);
    if (snapshot) {
      cluster.servers.at(N1, "snapshot").succeeded();
    }
    cluster.servers.stop(N1);

    assertRefused(force("new", CONFIRMED), "nothing was written", "--machine");
  }
}
