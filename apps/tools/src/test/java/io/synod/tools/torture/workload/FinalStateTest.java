package io.synod.tools.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.ReadMode;
import io.synod.api.transport.PeerAddress;
import io.synod.server.kv.KeyValueMachine;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.linearizability.Operation;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.workload.Answer;
import io.synod.tools.workload.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison of replicas, with two clusters that should have been one. */
class FinalStateTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final JavaClients NETTY = new JavaClients("netty", Optional.empty());

  @TempDir
  private Path directory;

  private LocalCluster single(String name) throws InterruptedException {
    LocalCluster cluster = new LocalCluster(TortureCluster.NAME, 1, 0, directory.resolve(name),
        Map.of("synod.storage", "memory"), KeyValueMachine::new, new SynodStarter());
    cluster.start();
    cluster.awaitLeader();
    return cluster;
  }

  @Test
  void replicasThatDoNotAnswerAreNotEqual() throws Exception {
    List<PeerAddress> nobody =
        FreePorts.find(2).stream().map(port -> new PeerAddress("127.0.0.1", port)).toList();

    assertThat(new FinalState(NETTY, nobody, Duration.ofMillis(100)).digests(List.of(0, 1))
        .values()).doesNotHaveDuplicates().hasSize(2);
  }

  @Tag("slow")
  @Test
  void replicasWithDifferentDataHaveDifferentDigests() throws Exception {
    try (LocalCluster one = single("one"); LocalCluster other = single("other")) {
      try (Session session = NETTY.session(one.addresses(), ReadMode.LINEARIZABLE, TIMEOUT)) {
        assertThat(session.call("INCR", "counter-0")).isEqualTo(new Answer.Done(1L));
      }
      FinalState two = new FinalState(NETTY,
          List.of(one.addresses().get(0), other.addresses().get(0)), Duration.ofMillis(500));

      assertThat(two.digests(List.of(0, 1)).values()).doesNotHaveDuplicates().hasSize(2);
      assertThat(two.digests(List.of(0, 0)).values()).hasSize(1);
      assertThat(new FinalState(NETTY, one.addresses(), TIMEOUT)
          .read(List.of(Operation.increment(1, "counter-0", 1L, 1, 2))).orElseThrow())
          .singleElement().extracting(Operation::result).isEqualTo(1L);
    }
  }
}
