package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.InstanceId;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients get no more of a host's heap by spreading their requests over groups. */
@Tag("slow")
class SlowGroupClientsTest {
  private static final int GROUPS = 12;
  private static final int RESULT = 100_000;
  /** Of 4 MB for the queue, 2 MB are for clients, and half of that for the requests of one. */
  private static final int BYTES = 2 << 20;

  private final AtomicInteger queries = new AtomicInteger();
  private final List<Client> clients = new ArrayList<>();
  private Host host;

  /** Has a channel to each group, and takes answers only once it is told to. */
  private final class Client implements ClientTransport.Listener {
    private final CompletableFuture<Void> reads = new CompletableFuture<>();
    private final Semaphore opened = new Semaphore(0);
    private final AtomicInteger answers = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private final ClientTransport transport;
    private final ClientLink link;
    private volatile boolean closed;

    Client() throws Exception {
      transport = ((Plugins.TransportPlugin) Synod.catalog().options(Slot.TRANSPORT).get("local"))
          .client("synod", KryoCodec::new, Settings.DEFAULTS);
      clients.add(this);
      link = transport.connect(new PeerAddress("localhost", 9914), this)
          .toCompletableFuture().get();
      IntStream.range(0, GROUPS).forEach(i -> link.send(new ClientMessage.OpenChannel(i, "g" + i)));
      opened.acquire(GROUPS);
    }

    void ask(int group, int times, int bytes) {
      for (int i = 0; i < times; i++) {
        link.send(new ClientMessage.InChannel(group,
            new ClientMessage.Query(i + 1, ReadMode.STALE, InstanceId.NONE, new byte[bytes])));
      }
    }

    @Override
    public void onMessage(ClientMessage message) {
      if (message instanceof ClientMessage.ChannelState) {
        opened.release();
      } else {
        reads.join();
        (message.content() instanceof ClientMessage.QueryResult ? answers : refusals)
            .incrementAndGet();
      }
    }

    @Override
    public void onClosed() {
      closed = true;
    }
  }

  @BeforeEach
  void start() throws Exception {
    host = Synod.host().set("synod.node", "h1").set("synod.members", "h1@localhost:9914")
        .set("synod.transport", "local").set("synod.storage", "memory")
        .set("synod.loop.queue-bytes", "4M").machines(group -> new CountingMachine() {
          @Override
          public byte[] query(ByteBuffer query) {
            queries.incrementAndGet();
            return new byte[RESULT];
          }
        }).start();
    IntStream.range(0, GROUPS).mapToObj(i -> host.create(GroupSpec.named("g" + i))).toList()
        .forEach(created -> created.toCompletableFuture().join());
  }

  @AfterEach
  void close() {
    clients.forEach(client -> client.reads.complete(null));
    host.close();
    clients.forEach(client -> client.transport.close());
  }

  @Test
  void theRequestsOfOneClientAreLimitedOverAllItsGroups() throws Exception {
    Client greedy = new Client();
    greedy.ask(0, 10, 8);
    await().until(() -> queries.get() * RESULT >= BYTES / 4); // later reads must wait
    IntStream.range(0, GROUPS).forEach(group -> greedy.ask(group, 2, 75_000));
    greedy.reads.complete(null);
    await().until(() -> greedy.answers.get() + greedy.refusals.get() == 10 + 2 * GROUPS);
    assertThat(greedy.refusals.get()).isGreaterThanOrEqualTo(2 * GROUPS - BYTES / 2 / 75_000 - 2);
  }

  @Test
  void clientsThatDoNotReadAreDisconnectedAlsoIfEachUsesAnotherGroup() throws Exception {
    for (int group = 0; group < GROUPS - 1; group++) {
      new Client();
    }
    Client other = new Client();
    other.reads.complete(null);
    IntStream.range(0, GROUPS - 1).forEach(group -> clients.get(group).ask(group, 20, 8));
    await().until(() -> queries.get() * RESULT >= BYTES + 4 * RESULT);
    other.ask(GROUPS - 1, 10, 8);
    await().until(() -> other.answers.get() == 10);
    clients.forEach(client -> client.reads.complete(null));
    await().until(() -> clients.stream().anyMatch(client -> client.closed));
    assertThat(other.closed).isFalse();
  }
}
