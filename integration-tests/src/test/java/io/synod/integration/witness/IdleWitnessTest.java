package io.synod.integration.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.ReplicaLog;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.servers.S3Server;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes and a bucket, in one process. */
@Tag("slow")
@Tag("realtime")
class IdleWitnessTest {
  private static final int COMMANDS = 100;
  private static final int ATTEMPTS = 5;
  private static final int SLOW_COMMANDS = 5;
  private static final long SLOW_MILLIS = 600;
  /** On a busy machine a node may be slow, and this would be a failure. */
  private static final String PATIENT = "3s";

  @TempDir
  private Path directory;

  @Test
  void commandsCauseNoRequestsToTheBucketWhileBothNodesAnswer() throws Exception {
    S3Server.login();
    List<Integer> ports = FreePorts.find(2);
    try (S3Server bucket = new S3Server(0);
        Node first = start(0, ports, bucket, PATIENT);
        Node second = start(1, ports, bucket, PATIENT)) {
      submit(first);
      submit(second);
      awaitIdle(bucket);
      // On a busy machine a node may be silent for a moment: then the bucket votes once.
      int requests = COMMANDS;
      for (int i = 0; i < ATTEMPTS && requests > 0; i++) {
        requests = requestsFor(first, second, bucket);
      }
      assertThat(requests).as("reads and writes").isZero();
    }
  }

  /** The leader repeats each request several times until the bucket has answered. */
  @Test
  void aSlowBucketThatVotesIsWrittenToAndNotRead() throws Exception {
    S3Server.login();
    List<Integer> ports = FreePorts.find(2);
    try (S3Server bucket = new S3Server(0); Node first = start(0, ports, bucket, "100ms")) {
      try (Node second = start(1, ports, bucket, "100ms")) {
        submit(first);
        submit(second);
      }
      bucket.delay(SLOW_MILLIS);
      submit(first);
      long decided = decided(first);
      int reads = bucket.reads();
      int writes = bucket.writes();
      for (int i = 0; i < SLOW_COMMANDS; i++) {
        submit(first);
      }
      // Slow commands are repeated, so there are more batches; the last one may be undecided.
      long votes = (long) bucket.writes() - writes;
      assertThat(votes).as("one write for each batch")
          .isBetween((long) SLOW_COMMANDS, decided(first) - decided + 1);
      assertThat(bucket.reads()).isEqualTo(reads);
    }
  }

  private static long decided(Node node) {
    return node.status().toCompletableFuture().join().decided().number();
  }

  private static int requestsFor(Node first, Node second, S3Server bucket) {
    int before = bucket.reads() + bucket.writes();
    for (int i = 0; i < COMMANDS; i++) {
      submit(i % 2 == 0 ? first : second);
    }
    return bucket.reads() + bucket.writes() - before;
  }

  private Node start(int index, List<Integer> ports, S3Server bucket, String interval)
      throws Exception {
    String members = "n1@127.0.0.1:" + ports.get(0) + ",n2@127.0.0.1:" + ports.get(1)
        + ",witness@s3://orders/idle=auxiliary";
    NodeBuilder builder = Synod.node().stateMachine(new ReplicaLog(""))
        .set("synod.node", Cluster.id(index)).set("synod.members", members)
        .set("synod.variant", "cheap-paxos").set("synod.s3.endpoint", bucket.endpoint())
        .set("synod.data", directory.resolve(Cluster.id(index)).toString())
        .set("synod.s3.timeout", "1m").set("synod.retransmission.interval", interval)
        .set("synod.cheap.failure-timeout", "30s");
    return builder.start();
  }

  /** The node that leads first needs the bucket until the other one votes. */
  private static void awaitIdle(S3Server bucket) {
    AtomicInteger before = new AtomicInteger(-1);
    await().atMost(ChildProcess.TIMEOUT).pollInterval(Duration.ofSeconds(2)).until(() -> {
      int now = bucket.reads() + bucket.writes();
      return now == before.getAndSet(now);
    });
  }

  private static void submit(Node node) {
    await().atMost(ChildProcess.TIMEOUT).until(() -> node.submit(ReplicaLog.command("c", 1, 10))
        .toCompletableFuture().get(ChildProcess.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        instanceof Outcome.Applied);
  }
}
