package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The same properties with the default of one thread, where the loop serves the peers. */
class PolledNettyTransportTest extends NettyTransportTest {
  private static final NodeId SELF = NodeId.of("n3");

  private final Queue<Thread> receivers = new ConcurrentLinkedQueue<>();

  @Override
  protected Settings settings() {
    return super.settings().with(NettySettings.THREADS, 1);
  }

  private Transport transport(Settings settings) {
    assumeTrue(Sockets.waitsPrecisely(), "does not apply: only epoll is polled");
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
