package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.CountingClient;
import io.synod.integration.harness.Incrementers;
import io.synod.integration.harness.PreviousRelease;
import io.synod.integration.harness.ThisJvm;
import java.io.Closeable;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Upgrades a cluster of an earlier release node by node, under load. While releases are mixed, each
 * of them leads, copies a snapshot from the other, and continues without it. Java clients of both
 * releases keep their sessions from the start to the end.
 */
final class RollingUpgrade implements AutoCloseable {
  private static final String NAME = "upgrade";
  private static final int CLIENTS = 2;

  private final String commit;
  private final Cluster cluster;
  private final Map<String, String> keys = new TreeMap<>(Map.of("synod.cluster", NAME,
      // A node that was down then needs a snapshot.
      "synod.broadcast.retain-bytes", "0",
      // A node that is only slow should keep its vote.
      "synod.cheap.failure-timeout", "3s", "synod.master.failure-timeout", "3s"));
  private final List<Closeable> clients = new ArrayList<>();
  private Incrementers load;
  private ReleaseClient oldClient;
  private CountingClient newClient;

  /** Not yet started; {@code passive} are more members, each after a comma. */
  RollingUpgrade(Path directory, String commit, int nodes, String passive,
      Map<String, String> more) {
    this.commit = commit;
    cluster = new Cluster(directory, Map.of());
    cluster.members(IntStream.range(0, nodes).boxed().toList());
    keys.put("synod.members",
        Cluster.text(cluster.members().stream().map(cluster::seat).toList()) + passive);
    keys.putAll(more);
  }

  /** Starts the earlier release and the clients, and upgrades all nodes but the last. */
  void begin() throws Exception {
    cluster.members().forEach(this::startOld);
    cluster.members().forEach(node -> cluster.node(node).awaitReady());
    awaitAllVote();
    load = new Incrementers(cluster, NAME, CLIENTS);
    clients.add(load::close);
    oldClient = new ReleaseClient(commit, NAME, addresses());
    clients.add(oldClient);
    newClient = new CountingClient(NAME, addresses());
    clients.add(newClient);
    serve();
    for (int node = 0; node < last(); node++) {
      restart(node, this::startNew);
      lead(last());
      lead(node);
    }
    restart(last(), this::startOld);
    lead(last());
  }

  /** The earlier release continues without the first node, which then comes back. */
  void restartFirstNode() {
    restart(0, this::startNew);
  }

  /** Upgrades the last node, finalizes, and compares what all nodes hold with the answers. */
  void end() throws Exception {
    int level = Math.max(level(last()), LevelSettings.AUTOMATIC_BY_DEFAULT);
    restart(last(), this::startNew);
    lead(last());
    awaitLevel(level);
    String status = ThisJvm.synod("status", "--server", cluster.admin(0)).out();
    if (level < Feature.HIGHEST_LEVEL) {
      assertThat(status).contains("not final");
      Feature.waitingAt(level).forEach(feature -> assertThat(status).contains(feature));
    } else {
      assertThat(status).doesNotContain("not final");
    }
    post(0, "/upgrade/finalize");
    awaitLevel(Feature.HIGHEST_LEVEL);
    serve();
    for (String address : addresses()) {
      try (ReleaseClient later = new ReleaseClient(commit, NAME, List.of(address))) {
        later.run();
      }
    }
    load.endAndCheck();
  }

  private void awaitLevel(int level) {
    cluster.members().forEach(node -> eventually(() -> assertThat(level(node)).isEqualTo(level)));
  }

  private int level(int node) throws IOException {
    return cluster.status(node).path("logFormat").asInt();
  }

  private int last() {
    return cluster.members().size() - 1;
  }

  private List<String> addresses() {
    return cluster.members().stream()
        .map(node -> cluster.addresses(node).listen().toString()).toList();
  }

  private void startOld(int node) {
    cluster.launchRelease(node, PreviousRelease.classPath(commit), keys);
  }

  private void startNew(int node) {
    cluster.launch(node, keys);
  }

  private void restart(int node, IntConsumer start) {
    List<Integer> others = cluster.members().stream().filter(i -> i != node).toList();
    awaitAllVote();
    stop(node);
    serve();
    endBallot(others);
    others.forEach(other -> post(other, "/snapshot"));
    start.accept(node);
    cluster.node(node).awaitReady();
    eventually(() -> assertThat(cluster.node(node).log()).contains("caught up with a snapshot"));
    awaitAllVote();
  }

  private void stop(int node) {
    ChildProcess.Result stopped = cluster.node(node).terminate();
    assertThat(stopped.exit()).as(stopped.err()).isZero();
    assertNoComplaint(stopped.err());
  }

  static void assertNoComplaint(String log) {
    assertThat(log).as("each release gets only what it can read")
        .doesNotContain("not a valid Message", "not a valid DurableRecord", "rejected a message");
    assertThat(log).as("nobody blames the application")
        .doesNotContainIgnoringCase("correct query()", "correct the state machine");
  }

  /** Within its ballot, a leader would send the missed proposals again instead of a snapshot. */
  private void endBallot(List<Integer> running) {
    if (running.size() > 1) {
      running.forEach(this::lead);
    } else {
      eventually(() -> assertThat(cluster.get(running.get(0), "/members")
          .path("members").findValuesAsText("role")).contains("learner"));
    }
  }

  private void lead(int node) {
    post(node, "/leader?to=" + Cluster.id(node));
    serve();
  }

  private void serve() {
    load.awaitMore();
    oldClient.run();
    newClient.run();
  }

  private void post(int node, String path) {
    eventually(() -> {
      HttpResponse<String> answer = cluster.post(node, path);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    });
  }

  private void awaitAllVote() {
    for (int node : cluster.members()) {
      eventually(() -> assertThat(cluster.get(node, "/members").path("members"))
          .isNotEmpty().allMatch(member -> member.path("votes").asBoolean()));
    }
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      for (Closeable client : clients) {
        client.close();
      }
    }
  }
}
