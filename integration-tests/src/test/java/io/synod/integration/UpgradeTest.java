package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A cluster of the previous release gets this one, node by node and under load. */
@Tag("slow")
class UpgradeTest {
  private static final int CLIENTS = 4;
  private static final int SOME = 200;

  @TempDir
  private Path directory;

  @Test
  void anUpgradeLosesNoCommand() throws IOException {
    String previous = PreviousRelease.classPath();
    try (Cluster cluster = new Cluster(directory, Map.of())) {
      for (int i = 0; i < Cluster.SIZE; i++) {
        cluster.launchRelease(i, previous);
      }
      for (int i = 0; i < Cluster.SIZE; i++) {
        cluster.node(i).awaitReady();
      }
      cluster.awaitLeader();
      try (Incrementers load = new Incrementers(cluster, "upgrade", CLIENTS)) {
        load.awaitMore(SOME);
        for (int i = 0; i < Cluster.SIZE; i++) {
          assertThat(format(cluster, i)).isLessThan(2);
          assertThat(cluster.node(i).terminate().exit()).isZero();
          cluster.start(i);
          load.awaitMore(SOME);
        }
        for (int i = 0; i < Cluster.SIZE; i++) {
          int node = i;
          await().atMost(ChildProcess.TIMEOUT).until(() -> format(cluster, node) == 2);
        }
        load.awaitMore(SOME);
        load.endAndCheck();
      }
      try (Jedis redis = cluster.redis(0)) {
        redis.set("new", "command");
        assertThat(redis.getDel("new")).as("a command of format 2").isEqualTo("command");
      }
      cluster.awaitAgreement();
      aPreviousReleaseIsRefused(cluster, previous);
    }
  }

  private static int format(Cluster cluster, int node) throws IOException {
    return cluster.status(node).path("logFormat").asInt();
  }

  private static void aPreviousReleaseIsRefused(Cluster cluster, String previous) {
    cluster.node(2).terminate();
    ChildProcess.Result old = cluster.launchRelease(2, previous).result();
    assertThat(old.exit()).isEqualTo(1);
    assertThat(old.err()).contains("the log has format 2", "start this node with the release");
  }
}
