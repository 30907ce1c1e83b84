package io.synod.integration.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.RedisBenchmark;
import io.synod.integration.harness.ThisJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six processes as in {@code examples/cluster}: the service moves from three to the others. */
@Tag("slow")
class MovingServersTest {
  private static final int CLIENTS = 6;
  private static final int REQUESTS = 20_000;
  private static final List<Integer> OLD = List.of(0, 1, 2);
  private static final List<Integer> NEW = List.of(3, 4, 5);

  @TempDir
  private Path directory;
  private Cluster cluster;

  @BeforeEach
  void start() {
    // Six JVMs keep each other waiting. A wrong suspicion in a change would be no normal day.
    cluster = Cluster.started(
        directory, Map.of("synod.election.timeout", "3s", "synod.election.timeout-max", "6s"));
    NEW.forEach(i -> cluster.launch(i, Map.of()));
    NEW.forEach(i -> cluster.node(i).awaitReady());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void allMembersAreReplacedInOneStepUnderLoad() throws IOException {
    try (Incrementers load = new Incrementers(cluster, "move", CLIENTS)) {
      load.awaitMore();
      load.during(() -> {
        JsonNode moved = set(0, NEW.stream().map(cluster::seats).toList());
        assertThat(texts(moved.path("safeToStop"))).containsExactlyInAnyOrder("n1", "n2", "n3");
        cluster.members(NEW);
      });
      for (int i : OLD) {
        ChildProcess.Result ended = cluster.node(i).terminate();
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.sentences()).isEmpty();
      }
      load.awaitMore();
      load.endAndCheck();
    }
    assertThat(cluster.status(cluster.awaitLeader()).path("era").asLong()).isEqualTo(1);
  }

  @Test
  void aNormalDayNeedsNoAttention() throws IOException {
    try (Incrementers load = new Incrementers(cluster, "day", 1)) {
      set(0, Stream.of(0, 1, 2, 3).map(cluster::seats).toList());
      set(1, Stream.of(1, 2, 3, 4).map(cluster::seats).toList());
      cluster.members(List.of(1, 2, 3, 4));
      cluster.node(0).terminate();
      load.awaitMore();
      load.endAndCheck();
    }
    cluster.node(cluster.awaitLeader()).terminate();
    cluster.awaitLeader();
    // At the start of a busy machine, nodes may warn that they wait for each other.
    assertThat(cluster.members()).allSatisfy(i -> assertThat(cluster.node(i).log().lines()
        .dropWhile(line -> !line.contains("the members are now")))
        .isNotEmpty().noneMatch(line -> line.contains("[WARN]") || line.contains("[ERROR]")));
  }

  @Test
  void redisBenchmarkRunsWithoutErrorsAtANewNode() throws Exception {
    set(1, Stream.concat(OLD.stream().map(cluster::seats),
        NEW.stream().map(i -> cluster.seat(i) + "=learner")).toList());
    await().atMost(ChildProcess.TIMEOUT).until(() -> cluster.isReady(3));
    FutureTask<?> move = new FutureTask<>(() -> {
      set(1, NEW.stream().map(cluster::seats).toList());
      return OLD.stream().map(i -> cluster.node(i).terminate()).toList();
    });
    new Thread(move, "operator").start();
    int increments = 0;
    do {
      assertThat(RedisBenchmark.start(directory, cluster.respPort(3), REQUESTS).result())
          .contains("SET: ", "GET: ", "INCR: ").doesNotContainIgnoringCase("error");
      increments += REQUESTS;
    } while (!move.isDone());
    move.get();
    cluster.members(NEW);
    assertThat(cluster.awaitAgreement()).containsEntry("counter:__rand_int__", "" + increments);
  }

  /** As an operator does it; waits until it is done. */
  private JsonNode set(int at, List<String> seats) throws IOException {
    ChildProcess.Result result =
        ThisJvm.synod("members", "--server", cluster.admin(at), "--json",
            "set", String.join(",", seats));
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    return new ObjectMapper().readTree(result.lastLine());
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(text -> texts.add(text.asText()));
    return texts;
  }
}
