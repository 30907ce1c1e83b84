package io.synod.integration.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.PeerAddress;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.PassiveAddresses;
import io.synod.integration.harness.ReplicaLog;
import io.synod.storage.disk.DiskServer;
import io.synod.testkit.servers.EtcdServer;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of passive acceptor can be the witness of two nodes, also after both have failed. */
@Tag("slow")
class WitnessKindsTest {
  private static final int COMMANDS = 20;

  @TempDir
  private Path directory;

  @Test
  void aDirectory() throws Exception {
    Path shared = Files.createDirectory(directory.resolve("shared"));
    isIdleUntilBothFail("disk://" + shared, Map.of());
    try (Stream<Path> files = Files.list(shared)) {
      assertThat(files.filter(Files::isDirectory)).isNotEmpty().allSatisfy(votes ->
          assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(votes)))
              .as("what other users may do").endsWith("---"));
    }
  }

  @Test
  void aDiskServer() throws Exception {
    try (DiskServer server = DiskServer.start(Files.createDirectory(directory.resolve("served")),
        new PeerAddress("127.0.0.1", 0), Optional.empty())) {
      isIdleUntilBothFail("disk://127.0.0.1:" + server.port() + "/w", Map.of());
    }
  }

  @Test
  void aDatabase() throws Exception {
    isIdleUntilBothFail(PassiveAddresses.database(directory, 1), Map.of());
  }

  @Test
  void etcd() throws Exception {
    assumeTrue(EtcdServer.installed("etcd"), "there is no etcd on the PATH");
    try (EtcdServer server = EtcdServer.start()) {
      isIdleUntilBothFail("etcd://w", Map.of("synod.etcd.endpoints", server.endpoint()));
    }
  }

  private void isIdleUntilBothFail(String address, Map<String, String> more) throws Exception {
    Map<String, String> keys = new TreeMap<>(more);
    keys.put("synod.variant", "cheap-paxos");
    AtomicInteger uses = new AtomicInteger();
    NodeObserver counter = new NodeObserver() {
      @Override
      public void passiveAcceptorUsed(NodeId acceptor, boolean answered) {
        uses.incrementAndGet();
      }
    };
    try (LocalCluster cluster = new LocalCluster("kinds", 2, 0, directory, keys,
        () -> new ReplicaLog(""), new SynodStarter(counter))) {
      cluster.witness(Seat.parse("witness@" + address + "=auxiliary"));
      cluster.start();
      int leader = cluster.awaitLeader();
      Node other = cluster.node(1 - leader);
      awaitCommand(other);
      // The witness also votes at the start, and when a node is slow for a moment.
      await().atMost(ChildProcess.TIMEOUT).untilAsserted(() -> {
        uses.set(0);
        IntStream.range(0, COMMANDS).forEach(i -> awaitCommand(other));
        assertThat(uses).as("uses while both nodes answer").hasValue(0);
      });
      await().atMost(ChildProcess.TIMEOUT).until(() -> hasMarkAndVote(other));
      cluster.kill(leader);
      cluster.kill(1 - leader);
      cluster.start(1 - leader);
      Node back = cluster.node(1 - leader);
      awaitCommand(back);
      assertThat(uses).hasPositiveValue();
      assertThat(back.status().toCompletableFuture().join().configuration().members())
          .as("it could not continue without the witness")
          .anyMatch(member -> member.role() == Role.AUXILIARY);
    }
  }

  private static boolean hasMarkAndVote(Node node) {
    MembershipStatus status = node.membership().status().toCompletableFuture().join();
    return status.memberStatuses().stream().allMatch(MemberStatus::votes)
        && status.memberStatuses().stream().anyMatch(MemberStatus::confirmsRestart);
  }

  private static void awaitCommand(Node node) {
    await().atMost(ChildProcess.TIMEOUT).until(() ->
        node.submit(ReplicaLog.command("c", 1, 10)).toCompletableFuture().join()
            instanceof Outcome.Applied);
  }
}
