package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** The jar of {@code examples/third-party}, dropped into processes and chosen by name. */
@Tag("slow")
class ThirdPartyPluginsTest {
  @TempDir
  private Path directory;

  /** Its jar; where the build was not asked for jars, what would be in it. */
  private static Path plugins() throws IOException {
    Path target = Examples.root().resolve("examples/third-party/target");
    try (var jars = Files.newDirectoryStream(target, "synod-plugins-*.jar")) {
      for (Path jar : jars) {
        return jar;
      }
    }
    return target.resolve("classes");
  }

  private ChildProcess.Result run(String... arguments) throws IOException {
    try (ChildProcess child = ChildProcess.start(directory, List.of(plugins()), arguments)) {
      return child.result();
    }
  }

  @Test
  void pluginsAreListedAndSuggested() throws IOException {
    assertThat(run("variants").out()).contains("plain-files", "highest", "bully");
    ChildProcess.Result misspelt = run("check-config",
        Examples.root().resolve("examples/cluster/n1.properties").toString(),
        "-D", "synod.storage=plain-file", "-D", "synod.election=higest");
    assertThat(misspelt.exit()).isEqualTo(2);
    assertThat(misspelt.err()).contains("plain-file", "plain-files", "higest", "highest");
  }

  @Test
  void aClusterWithThirdPartyPluginsServesAndRestarts() throws IOException {
    Map<String, String> chosen =
        Map.of("synod.storage", "plain-files", "synod.election", "highest");
    try (Cluster cluster = new Cluster(directory, chosen, List.of(plugins()))) {
      cluster.startMissing();
      assertThat(cluster.awaitLeader()).as("the highest").isEqualTo(2);
      write(cluster, 0, "before");
      cluster.kill(2);
      assertThat(cluster.awaitLeader()).as("the next").isEqualTo(1);
      write(cluster, 0, "after");
      cluster.kill(0, 1);
      cluster.startMissing();
      assertThat(cluster.awaitAgreement()).containsKeys("before", "after");
      assertThat(cluster.data(2)).isDirectoryContaining("glob:**/journal-1");
    }
  }

  @Test
  void aClusterWithItsOwnRegisterAndConsensusSurvivesTheLossOfEachNode() throws IOException {
    Map<String, String> chosen = Map.of("synod.register", "thrifty", "synod.consensus", "figure6");
    try (Cluster cluster = new Cluster(directory, chosen, List.of(plugins()))) {
      for (int node = 0; node < 3; node++) {
        cluster.startMissing();
        write(cluster, node, "with " + node);
        for (int each : List.of(0, 1, 2)) {
          await().atMost(ChildProcess.TIMEOUT)
              .until(() -> cluster.status(each).path("speaking").asBoolean());
        }
        cluster.kill(node);
        write(cluster, (node + 1) % 3, "without " + node);
      }
      cluster.startMissing();
      assertThat(cluster.awaitAgreement()).containsKeys("with 0", "without 0", "without 2");
    }
  }

  @Test
  void anElectionSendsItsOwnMessagesAndStoresItsOwnRecords() throws IOException {
    Map<String, String> chosen = Map.of("synod.election", "zones", "example.zones.own", "east");
    try (Cluster cluster = new Cluster(directory, chosen, List.of(plugins()))) {
      cluster.startMissing();
      write(cluster, 2, "before");
      cluster.kill(0);
      write(cluster, 2, "after");
      cluster.kill(1, 2);
      assertThat(run("log", "dump", cluster.data(2).toString()).out())
          .contains("PluginRecord plugin=zones key=n1 bytes=4");
    }
  }

  @Test
  void aStoreIsConvertedFromAndToAThirdPartyStorageAndVerifiedThere() throws IOException {
    try (Cluster cluster = new Cluster(directory, Map.of(), List.of(plugins()))) {
      cluster.startMissing();
      write(cluster, 0, "before");
      cluster.kill(2);

      convert(cluster, "file", "plain-files");
      ChildProcess.Result verified = run("log", "verify", cluster.data(2).toString(), "--json");
      assertThat(verified.lastLine()).as(verified.err()).contains("\"damaged\":0", "\"n3\"");
      assertThat(cluster.data(2)).isDirectoryContaining("glob:**/journal-1");
      convert(cluster, "plain-files", "file");
      cluster.startMissing();
      await().atMost(ChildProcess.TIMEOUT)
          .until(() -> cluster.status(2).path("speaking").asBoolean());
      cluster.kill(0);

      write(cluster, 2, "with the vote of n3");
    }
  }

  private void convert(Cluster cluster, String from, String to) throws IOException {
    ChildProcess.Result result = run("storage", "convert", "--from", from, "--to", to, "--config",
        Examples.root().resolve("examples/cluster/n3.properties").toString(),
        "-D", "synod.data=" + cluster.data(2));
    assertThat(result.exit()).as(result.err()).isZero();
  }

  private static void write(Cluster cluster, int node, String key) {
    await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() -> {
      try (Jedis redis = cluster.redis(node)) {
        return "OK".equals(redis.set(key, "1"));
      }
    });
  }
}
