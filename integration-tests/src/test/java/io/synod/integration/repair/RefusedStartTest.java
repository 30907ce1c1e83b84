package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * While one node runs, others try to start with its ports or with directories of other nodes. They
 * report the reason, and no file is changed.
 */
@Tag("slow")
class RefusedStartTest {
  @TempDir
  private static Path directory;
  private static Cluster running;
  /** The same node with ports of its own. */
  private static Cluster other;

  @BeforeAll
  static void start() {
    running = new Cluster(directory, Map.of());
    alone(running, Map.of()).awaitReady();
    other = new Cluster(directory, Map.of()); // after the start, so that it finds other ports
    try (Jedis redis = running.redis(0)) {
      assertThat(redis.set("acknowledged", "kept")).isEqualTo("OK");
    }
  }

  @AfterAll
  static void stop() {
    running.close();
  }

  @AfterEach
  void whatWasAcknowledgedIsStillThere() {
    try (Jedis redis = running.redis(0)) {
      assertThat(redis.get("acknowledged")).isEqualTo("kept");
    }
  }

  private static ChildProcess alone(Cluster cluster, Map<String, String> different) {
    Map<String, String> keys = new TreeMap<>(different);
    keys.putIfAbsent("synod.members", cluster.seats(0));
    return cluster.launch(0, keys);
  }

  private static ChildProcess second(Map<String, String> different) {
    return alone(other, different);
  }

  private static void isRefused(ChildProcess child, int exit, String... because) {
    try (child) {
      ChildProcess.Result result = child.result();
      assertThat(result.exit()).as(result.err()).isEqualTo(exit);
      assertThat(result.sentences()).as(result.err()).singleElement().asString()
          .contains(because).doesNotContain("bind(..)");
      assertThat(result.err()).doesNotContain("NotListening");
      assertThat(result.out()).isEmpty();
    }
  }

  @Test
  void anyPortInUseIsNamedAndIsNoWrongConfiguration() {
    portInUse("synod.listen");
    portInUse("synod.resp.listen");
    portInUse("synod.admin.listen");
  }

  private static void portInUse(String key) {
    String taken = running.serverKeys(0, Map.of()).get(key);
    Map<String, String> different =
        new TreeMap<>(Map.of("synod.data", directory.resolve("with-" + key).toString()));
    different.put(key, taken);
    isRefused(second(different), 1, key, taken, "in use");
  }

  @Test
  void aDirectoryInUseIsNamed() {
    isRefused(second(Map.of()), 1, running.data(0).toString(),
        "in use by a running node");
  }

  @Test
  void aDirectoryWithOtherFilesIsNotChanged() throws IOException {
    Path foreign = Files.createDirectory(directory.resolve("foreign"));
    Files.writeString(foreign.resolve("thesis.txt"), "not ours");

    isRefused(second(Map.of("synod.data", foreign.toString())), 1, foreign.toString(),
        "is not empty and holds no store");
    assertThat(foreign.toFile().list()).containsExactly("thesis.txt");
  }

  @Test
  void theDirectoryOfAnotherNodeOrClusterIsRefused() {
    Path others = running.data(0);
    running.node(0).terminate();
    try {
      isRefused(second(Map.of("synod.node", "n2",
          "synod.members", "n2@" + other.addresses(0).listen())),
          1, others.toString(), "belongs to node n1", "not to node n2");
      isRefused(second(Map.of("synod.cluster", "another")), 1, others.toString(),
          "belongs to node n1 of cluster 'example'", "of cluster 'another'");
    } finally {
      alone(running, Map.of()).awaitReady();
    }
  }

  @Test
  void aPathThatCannotBeADirectoryIsNamed() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "not a directory");
    isRefused(second(Map.of("synod.data", file.toString())), 1, file.toString(),
        "give the node a directory that it may write to");
  }
}
