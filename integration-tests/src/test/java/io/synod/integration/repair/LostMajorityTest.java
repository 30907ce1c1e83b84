package io.synod.integration.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import io.synod.integration.harness.ThisJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Two of three are lost for good: {@code members force} founds a new cluster from the third. */
@Tag("slow")
class LostMajorityTest {
  private static final int SURVIVOR = 2;
  private static final int NEWCOMER = 3;
  private static final int KEYS = 10;
  private static final String CLUSTER = "after-the-fire";

  @TempDir
  private Path directory;
  private Cluster cluster;
  private Path anew;

  @BeforeEach
  void start() {
    cluster = Cluster.started(directory, Map.of());
    anew = directory.resolve("data").resolve("n3-anew");
    try (Jedis redis = cluster.redis(0)) {
      for (int i = 0; i < KEYS; i++) {
        redis.set("key:" + i, "value " + i);
      }
    }
    cluster.awaitAgreement();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private ChildProcess.Result force(String... more) {
    return forceInto(CLUSTER, more);
  }

  private ChildProcess.Result forceInto(String name, String... more) {
    List<String> arguments = new ArrayList<>(List.of("members", "force", "--config",
        Examples.root().resolve("examples/cluster/n3.properties").toString(),
        "-D", "synod.data=" + cluster.data(SURVIVOR),
        "-D", "synod.members=" + cluster.seats(0, 1, SURVIVOR),
        "--cluster", name, "--data", anew.toString()));
    arguments.addAll(List.of(more));
    return ThisJvm.synod(arguments.toArray(String[]::new));
  }

  private Map<String, String> inTheNewCluster(Path data) {
    return Map.of("synod.cluster", CLUSTER, "synod.members", cluster.seats(SURVIVOR),
        "synod.data", data.toString());
  }

  @Test
  void theSurvivorFoundsANewClusterWithoutOldMembers() throws IOException {
    cluster.kill(0, 1, SURVIVOR);

    ChildProcess.Result forced = force("--accept-data-loss", "--json");
    assertThat(forced.exit()).as(forced.out() + forced.err()).isZero();
    JsonNode json = new ObjectMapper().readTree(forced.lastLine());
    assertThat(json.path("members").path(0).asText()).isEqualTo("n3");
    assertThat(json.path("skipped").asLong()).isZero();

    cluster.launch(SURVIVOR, inTheNewCluster(anew)).awaitReady();
    cluster.members(List.of(SURVIVOR));
    cluster.awaitLeader();
    assertThat(cluster.status(SURVIVOR).path("era").asLong()).isEqualTo(json.path("era").asLong());
    servesAll();
    aNewMemberLearnsAll();
    anOldMemberStaysOut();
  }

  private void servesAll() {
    try (Jedis redis = cluster.redis(SURVIVOR)) {
      for (int i = 0; i < KEYS; i++) {
        assertThat(redis.get("key:" + i)).isEqualTo("value " + i);
      }
      assertThat(redis.set("later", "written")).isEqualTo("OK");
    }
  }

  private void aNewMemberLearnsAll() {
    cluster.launch(NEWCOMER, inTheNewCluster(cluster.data(NEWCOMER))).awaitReady();
    ChildProcess.Result added =
        ThisJvm.synod("members", "--server", cluster.admin(SURVIVOR),
            "add", cluster.seats(NEWCOMER));
    assertThat(added.exit()).as(added.out() + added.err()).isZero();
    cluster.members(List.of(SURVIVOR, NEWCOMER));
    assertThat(cluster.awaitAgreement()).containsEntry("key:7", "value 7")
        .containsEntry("later", "written");
  }

  private void anOldMemberStaysOut() {
    cluster.launch(0, Map.of()).awaitReady();
    await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> {
      assertThat(cluster.node(0).log()).contains("'" + CLUSTER + "'");
      assertThat(cluster.node(SURVIVOR).log()).contains("cluster 'example'");
    });
    try (Jedis redis = cluster.redis(SURVIVOR)) {
      assertThat(redis.set("later", "again")).isEqualTo("OK");
    }
  }

  @Test
  void withoutTheConfirmationOptionNoFileIsWritten() throws IOException {
    cluster.kill(0, 1, SURVIVOR);
    ChildProcess.Result shown = force();
    assertThat(shown.exit()).as(shown.err()).isEqualTo(1);
    assertThat(shown.out()).contains("WHAT MAY BE LOST", "--accept-data-loss");
    assertThat(anew).doesNotExist();

    cluster.startMissing(); // the old files are as they were
    assertThat(cluster.awaitAgreement()).hasSize(KEYS);
  }

  @Test
  void invalidArgumentsAreRefused() throws IOException {
    ChildProcess.Result running = force("--accept-data-loss");
    assertThat(running.exit()).isEqualTo(1);
    assertThat(running.sentences()).singleElement().asString().contains("in use");

    cluster.kill(SURVIVOR);
    ChildProcess.Result sameName = forceInto("example", "--accept-data-loss");
    assertThat(sameName.sentences()).singleElement().asString().contains("needs another name");
    Files.createFile(Files.createDirectories(anew).resolve("letters.txt"));
    ChildProcess.Result exists = force("--accept-data-loss");
    assertThat(exists.sentences()).singleElement().asString().contains(anew + " exists");
    ChildProcess.Result nowhere = force("-D", "synod.data=" + directory.resolve("nowhere"));
    assertThat(nowhere.sentences()).singleElement().asString().contains("there is no store in");
  }

  /** The vote of the survivor decides the value, because the third member has failed before. */
  @Test
  void valuesWithOnlyAVoteOfTheSurvivorAreKept() throws IOException {
    int leader = cluster.awaitLeader();
    int other = leader == 0 ? 1 : 0;
    if (leader == SURVIVOR) {
      ChildProcess.Result moved =
          ThisJvm.synod("leader", "--server", cluster.admin(0), "transfer", "n1");
      assertThat(moved.exit()).as(moved.err()).isZero();
      leader = 0;
      other = 1;
    }
    cluster.kill(other);
    try (Jedis redis = cluster.redis(leader)) {
      redis.set("last", "by two votes");
    } catch (JedisException e) {
      throw new AssertionError("two of three are a majority", e);
    }
    cluster.kill(leader, SURVIVOR);

    assertThat(force("--accept-data-loss").exit()).isZero();
    cluster.launch(SURVIVOR, inTheNewCluster(anew)).awaitReady();
    cluster.members(List.of(SURVIVOR));
    cluster.awaitLeader();
    try (Jedis redis = cluster.redis(SURVIVOR)) {
      assertThat(redis.get("last")).isEqualTo("by two votes");
    }
  }
}
