package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.ReadMode;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that do not read their answers neither fill the heap nor block others. */
class SlowClientsTest {
  private static final int RESULT = 100_000;
  /** Of 4 MB for the queue, 2 MB are for clients, and a quarter of that for one. */
  private static final int MAX_UNREAD = (512 << 10) / RESULT + 1;

  private final AtomicInteger queries = new AtomicInteger();
  private final List<ClientTransport> transports = new ArrayList<>();
  private Node node;

  /** A client that takes answers only once it is told to. */
  private final class Client implements ClientTransport.Listener {
    private final CountDownLatch reads = new CountDownLatch(1);
    private final AtomicInteger answers = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ClientLink link;

    Client() throws Exception {
      ClientTransport transport =
          ((Plugins.TransportPlugin) Synod.catalog().options(Slot.TRANSPORT).get("local"))
              .client("synod", KryoCodec::new, Settings.DEFAULTS);
      transports.add(transport);
      link = transport.connect(new PeerAddress("localhost", 9913), this)
          .toCompletableFuture().get();
    }

    Client ask(int times, int bytes) {
      for (int i = 0; i < times; i++) {
        link.send(new ClientMessage.Query(i, ReadMode.STALE, InstanceId.NONE, new byte[bytes]));
      }
      return this;
    }

    @Override
    public void onMessage(ClientMessage message) {
      try {
        reads.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      (message instanceof ClientMessage.QueryResult ? answers : refusals).incrementAndGet();
    }

    @Override
    public void onClosed() {
      closed.countDown();
    }
  }

  @BeforeEach
  void start() throws Exception {
    node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@localhost:9913")
        .set("synod.transport", "local").set("synod.storage", "memory")
        .set("synod.loop.queue-bytes", "4M")
        .stateMachine(new CountingMachine() {
          @Override
          public byte[] query(ByteBuffer query) {
            queries.incrementAndGet();
            return new byte[RESULT];
          }
        }).start();
  }

  @AfterEach
  void close() {
    node.close();
    transports.forEach(ClientTransport::close);
  }

  @Test
  void readsWaitUntilTheirClientTakesEarlierAnswers() throws Exception {
    Client slow = new Client().ask(200, 8);
    Client other = new Client();
    other.reads.countDown();
    await().until(() -> queries.get() >= MAX_UNREAD);
    other.ask(3, 8);
    await().until(() -> other.answers.get() == 3);
    assertThat(queries.get()).as("one more is in the hands of the slow client")
        .isLessThanOrEqualTo(MAX_UNREAD + 1 + 3);
    slow.reads.countDown();
    await().until(() -> slow.answers.get() == 200);
  }

  @Test
  void clientsThatDoNotReadAreDisconnectedIfTheyBlockOthers() throws Exception {
    List<Client> deaf = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      deaf.add(new Client().ask(20, 8));
    }
    await().until(() -> queries.get() >= 20);
    Client other = new Client();
    other.reads.countDown();
    other.ask(10, 8);
    await().until(() -> other.answers.get() == 10);
    assertThat(queries.get()).isLessThan(5 * (MAX_UNREAD + 1) + 10);
    deaf.forEach(client -> client.reads.countDown());
    await().until(() -> deaf.stream().anyMatch(client -> client.closed.getCount() == 0));
  }

  @Test
  void waitingRequestsOfOneClientAreLimitedInBytes() throws Exception {
    Client greedy = new Client().ask(20, 100_000);
    Client other = new Client();
    other.reads.countDown();
    other.ask(3, 100_000);
    await().until(() -> other.answers.get() == 3);
    greedy.reads.countDown();
    await().until(() -> greedy.answers.get() + greedy.refusals.get() == 20);
    assertThat(greedy.refusals.get()).isPositive();
  }
}
