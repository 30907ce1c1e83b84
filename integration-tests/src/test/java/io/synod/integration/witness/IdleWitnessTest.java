package io.synod.integration.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Seat;
import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.ReplicaLog;
import io.synod.testkit.servers.S3Server;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes and a bucket, in one process. */
@Tag("slow")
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
    try (S3Server bucket = new S3Server(0); LocalCluster cluster = cluster(bucket, PATIENT)) {
      cluster.start();
      Node first = cluster.node(0);
      Node second = cluster.node(1);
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
    try (S3Server bucket = new S3Server(0); LocalCluster cluster = cluster(bucket, "100ms")) {
      cluster.start();
      Node first = cluster.node(0);
      submit(first);
      submit(cluster.node(1));
      awaitIdle(bucket); // after its start, each node reads and writes its mark
      cluster.stop(1);
      submit(first);
      awaitIdle(bucket); // a node that takes over the leadership reads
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

  private LocalCluster cluster(S3Server bucket, String interval) {
    LocalCluster cluster = new LocalCluster("idle", 2, 0, directory, Map.of(
        "synod.variant", "cheap-paxos", "synod.s3.endpoint", bucket.endpoint(),
        "synod.s3.timeout", "1m", "synod.retransmission.interval", interval,
        "synod.cheap.failure-timeout", "30s"), () -> new ReplicaLog(""), new SynodStarter());
    cluster.witness(Seat.parse("witness@s3://orders/idle=auxiliary"));
    return cluster;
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
