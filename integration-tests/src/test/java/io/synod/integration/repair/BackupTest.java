package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import io.synod.integration.harness.ThisJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** {@code synod backup} and {@code restore} with server processes, as an operator uses them. */
@Tag("slow")
class BackupTest {
  private static final int KEYS = 1000;
  private static final int RESTORED = 1;
  private static final int ADDED = 2;

  @TempDir
  private Path directory;
  private Cluster cluster;
  private Path backup;

  @BeforeEach
  void start() {
    cluster = new Cluster(directory, Map.of());
    backup = directory.resolve("backup.gz");
    cluster.launch(0, Map.of("synod.members", cluster.seats(0))).awaitReady();
    cluster.members(List.of(0));
    cluster.awaitLeader();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Map<String, String> copy() {
    return Map.of("synod.cluster", "copy", "synod.members", cluster.seats(RESTORED));
  }

  private ChildProcess.Result restore(Map<String, String> keys, Path from) {
    List<String> arguments = new ArrayList<>(List.of("restore", "--config",
        Examples.root().resolve("examples/cluster/n2.properties").toString(),
        "-D", "synod.data=" + cluster.data(RESTORED)));
    keys.forEach((key, value) -> arguments.addAll(List.of("-D", key + "=" + value)));
    arguments.add(from.toString());
    return ThisJvm.synod(arguments.toArray(String[]::new));
  }

  private void succeeds(ChildProcess.Result result) {
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
  }

  @Test
  void aBackupBecomesANewClusterBesideTheOldOne() throws IOException {
    try (Jedis redis = cluster.redis(0)) {
      for (int i = 0; i < KEYS; i++) {
        redis.set("key:" + i, "value " + i);
      }
      redis.set("lock", "held", SetParams.setParams().ex(1000));
      succeeds(ThisJvm.synod(
          "backup", "--server", cluster.admin(0), backup.toString()));
      redis.set("key:0", "later");
    }
    assertThat(Files.getPosixFilePermissions(backup))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    succeeds(restore(copy(), backup));
    cluster.launch(RESTORED, copy()).awaitReady();
    cluster.members(List.of(RESTORED));
    cluster.awaitLeader();
    try (Jedis redis = cluster.redis(RESTORED)) {
      assertThat(redis.get("key:0")).isEqualTo("value 0");
      assertThat(redis.dbSize()).isEqualTo(KEYS + 1L);
      assertThat(redis.ttl("lock")).isBetween(1L, 1000L);
      assertThat(redis.set("new", "written")).isEqualTo("OK");
    }

    cluster.launch(ADDED, copy()).awaitReady();
    succeeds(ThisJvm.synod("members", "--server", cluster.admin(RESTORED), "add",
        cluster.seats(ADDED)));
    cluster.members(List.of(RESTORED, ADDED));
    assertThat(cluster.awaitAgreement()).hasSize(KEYS + 2).containsEntry("new", "written");
    try (Jedis redis = cluster.redis(0)) {
      assertThat(redis.get("key:0")).isEqualTo("later");
    }
  }

  @Test
  void invalidArgumentsAreRefusedAndCreateNoFiles() throws IOException {
    succeeds(ThisJvm.synod(
        "backup", "--server", cluster.admin(0), backup.toString()));
    ChildProcess.Result again = ThisJvm.synod(
        "backup", "--server", cluster.admin(0), backup.toString());
    assertThat(again.sentences()).singleElement().asString().contains("exists");

    refused(Map.of("synod.members", cluster.seats(RESTORED)), backup, 2, "another name");
    refused(Map.of("synod.cluster", "copy"), backup, 2, "must name only n2");
    byte[] bytes = Files.readAllBytes(backup);
    Path half = Files.write(directory.resolve("half.gz"), Arrays.copyOf(bytes, bytes.length / 2));
    refused(copy(), half, 1, "damaged or incomplete");
    assertThat(cluster.data(RESTORED)).doesNotExist();
    assertThat(cluster.data(RESTORED).resolveSibling("n2.unfinished")).doesNotExist();
  }

  private void refused(Map<String, String> keys, Path from, int exit, String why) {
    ChildProcess.Result result = restore(keys, from);
    assertThat(result.sentences()).singleElement().asString().contains(why);
    assertThat(result.exit()).isEqualTo(exit);
  }
}
