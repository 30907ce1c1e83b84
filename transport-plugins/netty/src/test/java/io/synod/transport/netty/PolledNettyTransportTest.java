package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.Poller;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.testkit.contracts.TransportNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The same properties with the default of one thread, where the loop serves the peers. */
@Tag("slow")
class PolledNettyTransportTest extends NettyTransportTest {
  private static final NodeId SELF = NodeId.of("n3");

  private final Queue<Thread> receivers = new ConcurrentLinkedQueue<>();

  @Override
  protected Settings settings() {
    return super.settings().with(NettySettings.THREADS, 1);
  }

  private Transport transport(Settings settings) {
    assumeTrue(Sockets.waitsPrecisely(), "epoll is not available");
    return plugin().node(new Plugins.LocalEndpoint("c", SELF, new Incarnation(3), ANYWHERE),
        KryoCodec::new, settings, line -> { });
  }

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void messagesOfPeersArriveOnTheThreadThatPolls() throws Exception {
    try (Transport transport = transport(settings())) {
      Poller poller = transport.poller().orElseThrow();
      connect(n1(), transport);
      pollUntilAMessageArrives(n1(), poller);
    }
  }

  /** The loop may restore a large snapshot, for example. */
  @Test
  @Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void peersConnectAgainAfterTheLoopWasBusyForLong() throws Exception {
    Settings impatient = settings().with(NettySettings.PING_INTERVAL, Duration.ofMillis(50))
        .with(NettySettings.IDLE_TIMEOUT, Duration.ofMillis(300));
    TransportNode peer = node("c", "n4", ANYWHERE, impatient);
    try (Transport transport = transport(impatient)) {
      Poller poller = transport.poller().orElseThrow();
      connect(peer, transport);
      pollUntilAMessageArrives(peer, poller);

      peer.says("closes the connection to n3", "nothing was received");

      pollUntilAMessageArrives(peer, poller);
    }
  }

  @Test
  @Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aPreparedMessageLeavesWhileTheLoopIsBusy() throws Exception {
    try (Transport transport = transport(settings())) {
      Poller poller = transport.poller().orElseThrow();
      connect(n1(), transport);
      pollUntilReached(n1(), transport, poller);
      Message vote = new ReadIndex(2);
      CompletableFuture.runAsync(
          transport.prepare(List.of(n1().id()), List.of(vote)).orElseThrow()).join();

      assertThat(n1().awaits(received -> received.message().equals(vote))).isNotEmpty();
    }
  }

  /** The socket takes only a part of some frame, and Netty must send the rest before all others. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void messagesOfBothThreadsStayWholeAndInOrderWhenTheSocketIsFull() throws Exception {
    int count = 4_000;
    Settings roomy = settings().with(NettySettings.PEER_QUEUE, 64L << 20);
    TransportNode peer = node("c", "n4", ANYWHERE, roomy);
    CompletableFuture<Void> reads = new CompletableFuture<>();
    ExecutorService others = Executors.newCachedThreadPool();
    try (Transport transport = transport(roomy)) {
      Poller poller = transport.poller().orElseThrow();
      connect(peer, transport);
      pollUntilReached(peer, transport, poller);
      others.execute(() -> peer.busyWith(reads::join));
      for (int i = 0; i < count; i++) {
        Message numbered = new Forward(List.of(ByteBuffer.allocate(3_001).putInt(i).array()));
        Runnable send = transport.prepare(List.of(peer.id()), List.of(numbered)).orElseThrow();
        CompletableFuture.runAsync(send, i % 16 == 0 ? Runnable::run : others).join();
        if (i == count * 3 / 4) {
          reads.complete(null);
        }
      }
      List<Integer> numbers = List.of();
      while (numbers.size() < count) {
        poller.poll(TimeUnit.MILLISECONDS.toNanos(1));
        numbers = peer.arrived().stream().map(TransportNode.Received::message)
            .filter(Forward.class::isInstance)
            .map(numbered -> ByteBuffer.wrap(((Forward) numbered).entries().get(0)).getInt())
            .toList();
      }
      assertThat(numbers).isEqualTo(IntStream.range(0, count).boxed().toList());
    } finally {
      reads.complete(null);
      others.shutdown();
    }
  }

  private static void pollUntilReached(TransportNode peer, Transport transport, Poller poller) {
    do {
      transport.send(peer.id(), new ReadIndex(1));
      transport.flush();
      poller.poll(TimeUnit.MILLISECONDS.toNanos(10));
    } while (peer.arrived().stream().noneMatch(received -> received.from().equals(SELF)));
  }

  private void connect(TransportNode peer, Transport transport) throws TransportException {
    transport.start((from, message) -> receivers.add(Thread.currentThread()), null);
    transport.peers(Map.of(peer.id(), peer.address()));
    peer.knows(SELF, transport.listening());
  }

  /** The first messages may arrive on another thread, before the connection has moved. */
  private void pollUntilAMessageArrives(TransportNode peer, Poller poller) {
    poller.poll(0);
    receivers.clear();
    while (!receivers.contains(Thread.currentThread())) {
      peer.send(SELF, new ReadIndex(1));
      poller.poll(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aWakeUpBeforeThePollIsNotLost() {
    try (Transport transport = transport(settings())) {
      Poller poller = transport.poller().orElseThrow();
      poller.wakeUp();
      poller.poll(Long.MAX_VALUE);
    }
  }

  @Test
  void severalThreadsServeThePeersThemselves() {
    try (Transport transport = transport(super.settings())) {
      assertThat(transport.poller()).isEmpty();
    }
  }
}
