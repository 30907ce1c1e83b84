package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.SynodCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Requests that a node must refuse: too large, too many, or without a quorum. */
@Tag("slow")
class OverloadTest {
  private static final int CLIENTS = 60;
  private static final int EACH = 20;

  @TempDir
  private static Path directory;
  private static Cluster cluster;

  @BeforeAll
  static void start() {
    cluster = Cluster.started(directory, Map.of("synod.resp.max-request", "64K",
        "synod.replication.max-command", "16K", "synod.replication.max-waiting", "8",
        "synod.resp.timeout", "3s", "synod.replication.request-timeout", "2s"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void allRun() {
    cluster.startMissing();
    worksAgain();
  }

  private static void worksAgain() {
    for (int i = 0; i < Cluster.SIZE; i++) {
      int node = i;
      await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() -> {
        try (Jedis redis = cluster.redis(node)) {
          return redis.set("works", "yes").equals("OK") && redis.get("works").equals("yes");
        }
      });
    }
  }

  @Test
  void aCommandAboveALimitKeepsTheConnection() {
    try (Jedis redis = cluster.redis(cluster.awaitFollower())) {
      for (int bytes : List.of(20_000, 100_000, 5_000_000)) {
        String limit = bytes < 64 << 10 ? "synod.replication.max-command"
            : "65536 bytes (synod.resp.max-request)";
        assertThatThrownBy(() -> redis.set("large", "x".repeat(bytes)))
            .isInstanceOf(JedisDataException.class)
            .hasMessageStartingWith("ERR request too large").hasMessageContaining(limit);
        assertThat(redis.ping()).isEqualTo("PONG");
      }
      assertThat(redis.exists("large")).isFalse();
      await().atMost(ChildProcess.TIMEOUT).ignoreExceptions().until(() ->
          redis.set("large", "x".repeat(10_000)).equals("OK"));
    }
  }

  /** With many connections, because requests of one connection are sent as one command. */
  @Test
  void tooManyWaitingCommandsAreRefusedAsBusy() throws Exception {
    int node = cluster.awaitFollower();
    long before = counter();
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    List<String> answers = new ArrayList<>();
    Callable<List<String>> client = () -> increments(node);
    for (Future<List<String>> each : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
      answers.addAll(each.get());
    }
    threads.shutdown();
    long done = answers.stream().filter("done"::equals).count();
    // On a machine that is busy otherwise: these alone may or may not have been done.
    long unknown = answers.stream().filter(r -> r.startsWith("TIMEOUT")).count();

    assertThat(answers).hasSize(CLIENTS * EACH)
        .filteredOn(r -> !r.equals("done") && !r.startsWith("TIMEOUT")).isNotEmpty()
        .allSatisfy(refusal -> assertThat(refusal)
            .startsWith("BUSY nothing was done, try again")
            .contains("synod.replication.max-waiting"));
    worksAgain();
    assertThat(counter()).isBetween(before + done, before + done + unknown);
  }

  private static List<String> increments(int node) {
    List<String> answers = new ArrayList<>();
    try (Jedis redis = cluster.redis(node)) {
      for (int i = 0; i < EACH; i++) {
        try {
          redis.incr("burst");
          answers.add("done");
        } catch (JedisDataException e) {
          answers.add(e.getMessage());
        }
      }
    }
    return answers;
  }

  private static long counter() {
    try (Jedis redis = cluster.redis(0)) {
      String value = redis.get("burst");
      return value == null ? 0 : Long.parseLong(value);
    }
  }

  @Test
  void withoutAQuorumRequestsReceiveAnError() {
    int alone = cluster.awaitFollower();
    cluster.kill((alone + 1) % Cluster.SIZE, (alone + 2) % Cluster.SIZE);
    try (Jedis redis = cluster.redis(alone)) {
      assertThatThrownBy(() -> redis.set("works", "no"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageMatching("(TIMEOUT outcome unknown|UNAVAILABLE nothing was done).*");
      assertThatThrownBy(() -> redis.get("works"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageStartingWith("UNAVAILABLE nothing was done");
      redis.sendCommand(SynodCommands.command("READMODE"), "stale");
      assertThat(redis.get("works")).isEqualTo("yes");
    }
    cluster.startMissing();
    worksAgain();
  }
}
