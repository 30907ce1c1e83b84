package io.synod.integration.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.ReplicaLog;
import io.synod.metrics.NodeMetrics;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.TcpProxy;
import io.synod.testkit.servers.S3Server;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** What docs/witness.md says about failures, with two nodes and a bucket in one process. */
@Tag("slow")
class WitnessFailuresTest {
  /** A busy machine needs much time for the first request to the bucket. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static S3Server bucket;

  @TempDir
  private Path directory;
  private final List<Integer> ports = FreePorts.find(2);
  private final List<TcpProxy> toNodes = new ArrayList<>();
  private final List<Node> nodes = new ArrayList<>();
  private TcpProxy toBucket;
  private String witness;
  private boolean witnessConfirms = true;

  @BeforeAll
  static void startBucket() throws Exception {
    S3Server.login();
    bucket = new S3Server(0);
  }

  @AfterAll
  static void stopBucket() throws Exception {
    bucket.close();
  }

  @BeforeEach
  void start(TestInfo test) throws Exception {
    witness = "s3://orders/" + test.getTestMethod().orElseThrow().getName();
    toBucket = new TcpProxy(URI.create(bucket.endpoint()).getPort());
    for (int port : ports) {
      toNodes.add(new TcpProxy(port));
    }
    startNodes();
  }

  private void startNodes() throws Exception {
    for (int i = 0; i < ports.size(); i++) {
      nodes.add(startNode(i));
    }
    nodes.forEach(WitnessFailuresTest::awaitService);
  }

  private Node startNode(int i) throws Exception {
    return Synod.node().stateMachine(new ReplicaLog(""))
        .set("synod.node", Cluster.id(i)).set("synod.variant", "cheap-paxos")
        .set("synod.members", "n1@127.0.0.1:" + toNodes.get(0).port() + ",n2@127.0.0.1:"
            + toNodes.get(1).port() + ",witness@" + witness + "=auxiliary")
        .set("synod.listen", "127.0.0.1:" + ports.get(i))
        .set("synod.data", directory.resolve(Cluster.id(i)).toString())
        .set("synod.s3.endpoint", "http://127.0.0.1:" + toBucket.port())
        // Otherwise a busy machine would look like a failure.
        .set("synod.s3.timeout", "1m").set("synod.cheap.failure-timeout", "3s")
        .set("synod.cheap.witness-confirms-restart", String.valueOf(witnessConfirms))
        .set("synod.replication.request-timeout", "2s").start();
  }

  @AfterEach
  void stop() throws Exception {
    nodes.forEach(Node::close);
    for (TcpProxy proxy : toNodes) {
      proxy.close();
    }
    toBucket.close();
  }

  private static void awaitService(Node node) {
    await("a command at " + status(node).node()).atMost(TIMEOUT)
        .until(() -> submit(node) instanceof Outcome.Applied);
  }

  private static Outcome submit(Node node) throws Exception {
    return node.submit(ReplicaLog.command("c", 1, 10)).toCompletableFuture()
        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private static NodeStatus status(Node node) {
    return node.status().toCompletableFuture().join();
  }

  /** Whether the other node has lost its vote; before that, both may lead for a moment. */
  private static boolean leadsAlone(Node node) {
    NodeStatus status = status(node);
    return status.leading() && status.configuration().members().stream()
        .anyMatch(member -> member.role() == Role.LEARNER);
  }

  /** Waits until the configuration has a learner, or none. */
  private static void awaitLearner(Node node, boolean some) {
    await("learner: " + some).atMost(TIMEOUT).until(() -> status(node).configuration().members()
        .stream().anyMatch(member -> member.role() == Role.LEARNER) == some);
  }

  private static void awaitText(Node node, boolean problem, String... parts) {
    await().atMost(TIMEOUT).untilAsserted(() -> {
      Optional<String> text = problem ? status(node).problem() : status(node).warning();
      assertThat(text.orElse("")).contains(parts);
    });
  }

  @Test
  void ifTheNodesAreSeparatedOneContinuesAndTheOtherSaysWhyNot() {
    toNodes.forEach(proxy -> proxy.set(TcpProxy.State.DOWN));
    await().atMost(TIMEOUT).until(() -> nodes.stream().anyMatch(WitnessFailuresTest::leadsAlone));
    int serving = leadsAlone(nodes.get(0)) ? 0 : 1;
    awaitService(nodes.get(serving));
    awaitText(nodes.get(1 - serving), true, Cluster.id(serving) + " (no message for");
    toNodes.forEach(proxy -> proxy.set(TcpProxy.State.WORKS));
    awaitLearner(nodes.get(serving), false);
    nodes.forEach(WitnessFailuresTest::awaitService);
  }

  @Test
  void withoutTheBucketTheyStartAndContinueWithAWarning() throws Exception {
    nodes.forEach(Node::close);
    nodes.clear();
    toBucket.set(TcpProxy.State.DOWN);
    startNodes();
    for (Node node : nodes) {
      awaitText(node, false, "witness does not answer. The service continues");
      assertThat(warningMetric(node)).isEqualTo(1);
    }
  }

  private static double warningMetric(Node node) {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    NodeMetrics metrics = new NodeMetrics(registry);
    metrics.watch(node);
    metrics.update().toCompletableFuture().join();
    return registry.get("synod.warning").gauge().value();
  }

  @Test
  void ifTheBucketFailsAfterAMachineTheOtherOneContinues() {
    awaitLearner(nodes.get(1), false);
    nodes.get(0).kill();
    awaitLearner(nodes.get(1), true);
    toBucket.set(TcpProxy.State.DOWN);
    awaitService(nodes.get(1));
  }

  @Test
  void ifANodeFailsAfterTheBucketTheOtherOneRejectsWrites()
      throws Exception {
    awaitLearner(nodes.get(1), false);
    toBucket.set(TcpProxy.State.DOWN);
    nodes.get(0).kill();
    awaitText(nodes.get(1), true, "n1 (no message for", "witness (no message for");
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(submit(nodes.get(1)))
        .isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> assertThat(rejected.detail())
            .contains("n1 (no message for", "witness (no message for")));
    toBucket.set(TcpProxy.State.WORKS);
    awaitService(nodes.get(1));
    awaitText(nodes.get(1), false, "new writes are on one disk only, that of n2");
  }

  @Test
  void afterBothNodesFailedTheFirstOneContinues() throws Exception {
    awaitLearner(nodes.get(0), false);
    await().atMost(TIMEOUT).until(() -> confirmsRestart(nodes.get(0)));
    nodes.forEach(Node::kill);
    nodes.set(0, startNode(0));
    awaitService(nodes.get(0));
  }

  private static boolean confirmsRestart(Node node) {
    return node.membership().status().toCompletableFuture().join().memberStatuses().stream()
        .anyMatch(MemberStatus::confirmsRestart);
  }

  @Test
  void withTheKeyTheFirstOneSaysThatItWaitsForTheOther() throws Exception {
    awaitLearner(nodes.get(0), false);
    nodes.forEach(Node::kill);
    witnessConfirms = false;
    nodes.set(0, startNode(0));
    awaitText(nodes.get(0), true, "not rolled back", "Start n2");
    nodes.set(1, startNode(1));
    nodes.forEach(WitnessFailuresTest::awaitService);
  }

  @Test
  void theWitnessCanBeReplacedAndThenConfirmsARestart() throws Exception {
    ChangeOutcome outcome = nodes.get(0).membership().change(new Change.Replace(
        NodeId.of("witness"), Seat.parse("witness@" + witness + "2=auxiliary")), step -> { })
        .toCompletableFuture().join();
    assertThat(outcome).isInstanceOf(ChangeOutcome.Active.class);
    await().atMost(TIMEOUT).until(() -> status(nodes.get(0)).configuration().passive().get(0)
        .acceptor().toString().endsWith("2") && confirmsRestart(nodes.get(0)));
    nodes.forEach(Node::kill);
    nodes.set(0, startNode(0));
    awaitService(nodes.get(0));
    awaitLearner(nodes.get(0), true);
  }
}
