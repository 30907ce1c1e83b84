package io.synod.integration.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.format.Feature;
import io.synod.compatibility.Release;
import io.synod.compatibility.ReleasedFeatures;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.PreviousRelease;
import io.synod.integration.harness.ThisJvm;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** A cluster of an earlier release gets this one, node by node and under load. */
@Tag("slow")
class UpgradeTest {
  /** The first release that must work together with all later ones. */
  private static final String FIRST = "a8a64b76";
  private static final String OF_LEVEL_3 = "a43e2825";
  private static final String OF_LEVEL_4 = "16f201c7";
  private static final String OF_LEVEL_5 = "8ba12e97";
  private static final String OF_LEVEL_6 = "e2ad90da";
  private static final Map<String, String> VERTICAL_ON_DISK =
      Map.of("synod.kv.shard-variant", "vertical-paxos", "synod.kv.state", "disk");
  private static final int CLIENTS = 4;
  private static final int LATEST = Feature.HIGHEST_LEVEL;

  @TempDir
  private Path directory;

  /** The other tests begin with the newest one. */
  static Stream<String> olderReleases() {
    return Release.all().stream().filter(release -> !release.equals(Release.newest()))
        .map(Release::commit).dropWhile(commit -> !commit.equals(FIRST));
  }

  @Tag("releases")
  @ParameterizedTest
  @MethodSource("olderReleases")
  void multiPaxosIsUpgraded(String commit) throws Exception {
    try (RollingUpgrade upgrade = new RollingUpgrade(directory, commit, 3, "", Map.of())) {
      upgrade.begin();
      upgrade.end();
    }
  }

  @Tag("releases")
  @Test
  void cheapPaxosAndItsWitnessAreUpgraded() throws Exception {
    String commit = Release.newest().commit();
    String address = "127.0.0.1:" + FreePorts.one();
    String[] diskServer = {"disk-server", "--listen", address,
        "--data", Files.createDirectory(directory.resolve("disks")).toString()};
    try (ChildProcess old =
            ChildProcess.startRelease(directory, PreviousRelease.classPath(commit), diskServer);
        RollingUpgrade upgrade = new RollingUpgrade(directory, commit, 2,
            ",witness@disk://" + address + "/witness=auxiliary",
            Map.of("synod.variant", "cheap-paxos"))) {
      upgrade.begin();
      old.terminate();
      try (ChildProcess current = ChildProcess.start(directory, diskServer)) {
        upgrade.restartFirstNode();
        upgrade.end();
        assertThat(current.isAlive()).as(current.log()).isTrue();
      }
    }
  }

  @Tag("releases")
  @Test
  void verticalPaxosAndItsMasterAreUpgraded() throws Exception {
    String commit = Release.newest().commit();
    try (Cluster master = new Cluster(Files.createDirectory(directory.resolve("master")), Map.of());
        RollingUpgrade upgrade = new RollingUpgrade(directory, commit, 2, "",
            Map.of("synod.variant", "vertical-paxos",
                "synod.master.servers", "127.0.0.1:" + master.respPort(0)))) {
      Map<String, String> alone = Map.of("synod.members", master.seats(0));
      master.launchRelease(0, PreviousRelease.classPath(commit), alone).awaitReady();
      upgrade.begin();
      assertThat(master.node(0).terminate().exit()).isZero();
      master.launch(0, alone).awaitReady();
      upgrade.restartFirstNode();
      upgrade.end();
    }
  }

  @Test
  void aClusterGetsSitesUnderLoadOnceItsUpgradeIsFinal() throws IOException {
    try (Cluster cluster = new Cluster(directory, Map.of())) {
      List<Integer> all = cluster.members();
      all.forEach(i -> cluster.launchRelease(i, PreviousRelease.classPath(OF_LEVEL_6), Map.of()));
      all.forEach(i -> cluster.node(i).awaitReady());
      List<String> seats = all.stream().map(i -> "s" + i + "/" + cluster.seats(i)).toList();
      try (Incrementers load = new Incrementers(cluster, "sites", CLIENTS)) {
        load.awaitMore();
        all.forEach(i -> load.during(() -> cluster.start(i)));
        assertThat(ThisJvm.synod("members", "--server", cluster.admin(0), "set",
            String.join(",", seats)).err()).contains("a configuration with sites needs level 7");

        await().atMost(ChildProcess.TIMEOUT).until(
            () -> ThisJvm.synod("upgrade", "finalize", "--server", cluster.admin(0)).exit() == 0);
        load.during(() -> cluster.setWhenAvailable("sites:write=2/1", seats.stream(), Stream.of()));
        load.during(() -> cluster.start(0));
        load.endAndCheck();
      }
      assertThat(cluster.status(0).path("members").findValuesAsText("site"))
          .containsExactly("s0", "s1", "s2");
    }
  }

  @Tag("releases")
  @Test
  void aStateOnDiskIsUpgraded() throws Exception {
    try (RollingUpgrade upgrade = new RollingUpgrade(directory, Release.newest().commit(), 3, "",
        // Without log files, a node that was down copies the files of the other release.
        Map.of("synod.kv.state", "disk", ReplicationSettings.KEEP_BYTES.key(), "0"))) {
      upgrade.begin();
      upgrade.end();
    }
  }

  @Test
  void typedNodesComeFromTheNewestReleaseAndGoBack() throws Exception {
    typedNodesCanGoBackUntilTheUpgradeIsFinal(Release.newest().commit(), ReleasedFeatures.level());
  }

  @Test
  void hostsComeFromTheNewestReleaseAndGoBack() throws IOException {
    try (HostsUpgrade upgrade = new HostsUpgrade(
        directory, Release.newest().commit(), ReleasedFeatures.level(), VERTICAL_ON_DISK)) {
      upgrade.run();
    }
  }

  @Tag("releases")
  @ParameterizedTest
  @CsvSource({OF_LEVEL_3 + ", 3", OF_LEVEL_4 + ", 4", OF_LEVEL_5 + ", 5"})
  void typedNodesCanGoBackUntilTheUpgradeIsFinal(String commit, int level) throws Exception {
    try (TypedUpgrade upgrade = new TypedUpgrade(directory, commit, level)) {
      upgrade.run();
    }
  }

  @Tag("releases")
  @Test
  void hostsCanGoBackUntilTheUpgradeIsFinal() throws IOException {
    try (HostsUpgrade upgrade = new HostsUpgrade(directory, OF_LEVEL_4, 4, VERTICAL_ON_DISK)) {
      upgrade.run();
      upgrade.assertThatNoHostCanGoBack();
    }
  }

  @Tag("releases")
  @Test
  void aHostCanGoBackToTheFirstReleaseWithHosts() throws IOException {
    try (HostsUpgrade upgrade = new HostsUpgrade(directory, OF_LEVEL_3, 3, Map.of())) {
      upgrade.run(List.of(0));
    }
  }

  @Tag("releases")
  @Test
  void anUpgradeToANewFormatOfTheLogLosesNoCommand() throws IOException {
    String previous = PreviousRelease.classPath();
    try (Cluster cluster = new Cluster(directory, Map.of())) {
      for (int i = 0; i < Cluster.SIZE; i++) {
        cluster.launchRelease(i, previous, Map.of());
      }
      for (int i = 0; i < Cluster.SIZE; i++) {
        cluster.node(i).awaitReady();
      }
      cluster.awaitLeader();
      try (Incrementers load = new Incrementers(cluster, "upgrade", CLIENTS)) {
        load.awaitMore();
        for (int i = 0; i < Cluster.SIZE; i++) {
          assertThat(format(cluster, i)).isLessThan(2);
          assertThat(cluster.node(i).terminate().exit()).isZero();
          cluster.start(i);
          load.awaitMore();
        }
        for (int i = 0; i < Cluster.SIZE; i++) {
          int node = i;
          await().atMost(ChildProcess.TIMEOUT).until(() -> format(cluster, node) == LATEST);
        }
        load.awaitMore();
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
    ChildProcess.Result old = cluster.launchRelease(2, previous, Map.of()).result();
    assertThat(old.exit()).isEqualTo(1);
    assertThat(old.err())
        .contains("the log has format " + LATEST, "start this node with the release");
  }
}
