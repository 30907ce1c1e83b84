package io.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.ConsensusMode;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.client.SynodClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SynodClusterTest {
  @RegisterExtension
  static final SynodCluster SHARED = SynodCluster.of(Counter::new);
  @RegisterExtension
  final SynodCluster own = SynodCluster.of(Counter::new).nodes(1).set("synod.cluster", "own")
      .variant("two-phases");

  private static final class Counter implements StateMachine {
    private byte count;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[] {++count};
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[] {count};
    }

    @Override
    public SnapshotContent snapshot() {
      byte now = count;
      return out -> out.write(now);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      count = (byte) snapshot.read();
    }
  }

  private static int count(CompletionStage<Outcome> submitted) throws Exception {
    Outcome outcome = submitted.toCompletableFuture().get(1, TimeUnit.MINUTES);
    return ((Outcome.Applied) outcome).result()[0];
  }

  private static int count(SynodCluster cluster) throws Exception {
    return count(cluster.node(cluster.leader()).submit(new byte[0]));
  }

  @Test
  void aVariantFileIsFoundOnTheClassPath() throws Exception {
    NodeStatus status = own.node("n1").status().toCompletableFuture().get(1, TimeUnit.MINUTES);
    assertThat(status.configuration().mode()).contains(ConsensusMode.CLASSIC);
  }

  @Test
  @Order(1)
  void theFirstTestFindsNewClusters() throws Exception {
    assertThat(count(SHARED)).isEqualTo(1);
    assertThat(count(own)).isEqualTo(1);
  }

  @Test
  @Order(2)
  void aStaticFieldSharesItsClusterBetweenTests() throws Exception {
    assertThat(count(SHARED)).isEqualTo(2);
    assertThat(count(own)).isEqualTo(1);
  }

  @Test
  @Order(3)
  void aKilledNodeRestartsWithItsFiles() throws Exception {
    assertThat(count(own)).isEqualTo(1);
    own.kill("n1");
    assertThatThrownBy(() -> own.node("n1")).hasMessageContaining("n1 does not run");
    own.start("n1");
    assertThat(count(own)).isEqualTo(2);
  }

  @Test
  @Order(3)
  void clientsFindTheNodes() throws Exception {
    try (SynodClient client = SynodClient.builder(own.name()).nodes(own.addresses()).build()) {
      assertThat(count(client.submit(new byte[0]))).isEqualTo(1);
    }
  }

  @Nested
  class InNestedClasses {
    @Test
    void nestedClassesUseTheClusterOfTheOuterClass() throws Exception {
      assertThat(count(SHARED)).isEqualTo(3);
    }
  }
}
