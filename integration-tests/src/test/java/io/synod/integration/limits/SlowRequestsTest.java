package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.cluster.TcpProxy;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client repeats nothing that takes longer than its time-outs for one node. */
@Tag("slow")
class SlowRequestsTest {
  private static final int BYTES_PER_SECOND = 250_000;
  private static final int LARGEST = 1 << 20;
  private static final int QUERY_MILLIS = 1_300;

  private final AtomicInteger queries = new AtomicInteger();
  private Node node;
  private TcpProxy link;
  private SynodClient client;

  /** Has results as large as its commands, and needs long for a query. */
  private final class Echo implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[command.remaining()];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      queries.incrementAndGet();
      return new CompletableFuture<byte[]>()
          .completeOnTimeout(new byte[0], QUERY_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> { };
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  @BeforeEach
  void start() throws Exception {
    int port = FreePorts.one();
    node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@127.0.0.1:" + port)
        .set("synod.storage", "memory").stateMachine(new Echo()).start();
    link = new TcpProxy(port);
    client = SynodClient.builder("synod").node("127.0.0.1:" + link.port())
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, ChildProcess.TIMEOUT))
        .build();
    assertThat(client.submit(new byte[0])).succeedsWithin(ChildProcess.TIMEOUT)
        .isInstanceOf(Outcome.Applied.class);
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    link.close();
    node.close();
  }

  @Test
  void theLargestCommandAndItsResultCrossASlowLinkOnce() {
    link.throttle(BYTES_PER_SECOND);
    CompletableFuture<Outcome> large = client.submit(new byte[LARGEST]).toCompletableFuture();

    assertThat(client.submit(new byte[1]).toCompletableFuture().join())
        .isInstanceOf(Outcome.Applied.class);
    assertThat(large.join()).isInstanceOfSatisfying(Outcome.Applied.class,
        applied -> assertThat(applied.result().length).isEqualTo(LARGEST));
    assertThat(link.takeCarried()).isCloseTo(2L * LARGEST, withinPercentage(3));
  }

  @Test
  void aSlowQueryRunsOnce() {
    assertThat(client.read(new byte[0]).toCompletableFuture().join())
        .isInstanceOf(ReadOutcome.Answer.class);
    assertThat(queries).hasValue(1);
  }
}
