package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.OpenSession;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.codec.handshake.Handshake;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.ClientTransportContract;
import io.synod.testkit.contracts.TransportNode;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NettyClientTransportTest extends ClientTransportContract {
  private static final int SMALL = 8 << 10;

  @Override
  protected Plugins.TransportPlugin plugin() {
    return new NettyTransportPlugin();
  }

  @Test
  void aResultAboveTheFrameLimitOfTheClientIsDropped() throws Exception {
    try (ClientTransport small = withFrames(SMALL)) {
      Listener listener = new Listener();
      ClientLink link = connect(small, listener);
      link.send(new OpenSession(1));
      ClientLink answers = node().nextClientEvent().link();
      answers.send(applied(1, 2 * SMALL));
      answers.send(applied(2, 1));
      assertThat(((Result) listener.next()).outcome()).isInstanceOf(Outcome.ResultDropped.class);
      assertThat(((Result) listener.next()).outcome()).isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void aRequestAboveTheFrameLimitIsRefused() throws Exception {
    try (ClientTransport small = withFrames(SMALL)) {
      Listener listener = new Listener();
      ClientLink link = connect(small, listener);
      link.send(new Submit(1, 7, 0, List.of(new byte[2 * SMALL])));
      assertThat(((Refusal) listener.next()).about()).isEqualTo(7);
      link.send(new OpenSession(1));
      assertThat(node().nextClientEvent().message()).isEqualTo(new OpenSession(1));
    }
  }

  @Test
  void aClientThatReadsIsNotCutOffWhenLargeResultsWaitTogether() throws Exception {
    Listener listener = new Listener();
    connect(listener).send(new OpenSession(1));
    ClientLink answers = node().nextClientEvent().link();
    for (int i = 1; i <= 5; i++) {
      answers.send(applied(i, 16 << 20));
    }
    for (int i = 1; i <= 5; i++) {
      assertThat(((Result) listener.next()).outcome()).isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void aLargeAnswerIsAnnouncedWhileItArrives() throws Exception {
    AtomicInteger parts = new AtomicInteger();
    ClientTransport.Listener listener = new ClientTransport.Listener() {
      @Override
      public void onMessage(ClientMessage message) {}

      @Override
      public void onPart() {
        parts.incrementAndGet();
      }

      @Override
      public void onClosed() {}
    };
    try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ClientTransport client = withFrames(64 << 20)) {
      client.connect(new PeerAddress("127.0.0.1", slow.getLocalPort()), listener);
      try (Socket socket = slow.accept()) {
        OutputStream out = socket.getOutputStream();
        out.write(new Handshake.Answer(1, 5, 1 << 20, "slow", "").frame());
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(32 << 20).array());
        await().atMost(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS).until(() -> {
          out.write(new byte[10_000]);
          return parts.get() >= 2;
        });
      }
    }
  }

  @Test
  void eachAttemptTriesAllAddressesOfAName() throws Exception {
    try (ClientTransport client = withTwoAddresses(FreePorts.one())) {
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(client.connect(new PeerAddress("one", node().address().port()), new Listener()))
            .succeedsWithin(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  void aSilentAddressDoesNotHideTheOtherOneOfAnyName() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 4, InetAddress.getByName(FreePorts.HOST));
        ClientTransport client = withTwoAddresses(silent.getLocalPort())) {
      List<CompletionStage<ClientLink>> attempts = Stream.of("one", "two", "one", "two")
          .map(name -> client.connect(new PeerAddress(name, silent.getLocalPort()), new Listener()))
          .toList();
      assertThat(attempts.subList(2, 4)).allSatisfy(second ->
          assertThat(second).succeedsWithin(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }
  }

  /**
   * The node listens on the second address of each name. They differ in their ports, because macOS
   * has only one loopback address.
   */
  private ClientTransport withTwoAddresses(int firstPort) {
    List<InetSocketAddress> both = Stream.of(firstPort, node().address().port())
        .map(port -> new InetSocketAddress(FreePorts.HOST, port)).toList();
    return new NettyClientTransport(
        "c", KryoCodec::new, Settings.DEFAULTS, (threads, warnings) ->
            new TcpNetwork(new AddressResolver("names", name -> both), Settings.DEFAULTS));
  }

  @Test
  void bytesThatLeaveOrArriveShowThatTheNodeLives() throws Exception {
    AtomicInteger signs = new AtomicInteger();
    ClientTransport.Listener listener = new ClientTransport.Listener() {
      @Override
      public void onMessage(ClientMessage message) {}

      @Override
      public void onAlive() {
        signs.incrementAndGet();
      }

      @Override
      public void onClosed() {}
    };
    try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ClientTransport client = withFrames(64 << 20)) {
      CompletionStage<ClientLink> made =
          client.connect(new PeerAddress("127.0.0.1", slow.getLocalPort()), listener);
      try (Socket socket = slow.accept()) {
        OutputStream out = socket.getOutputStream();
        out.write(new Handshake.Answer(1, 5, 64 << 20, "slow", "").frame());
        ClientLink link = made.toCompletableFuture().get();
        await().until(() -> {
          out.write(new byte[Integer.BYTES]); // a heartbeat
          return signs.get() >= 2;
        });
        int before = signs.get();
        link.send(new Submit(1, 1, 0, List.of(new byte[40 << 20])));
        await().until(() -> {
          socket.getInputStream().skipNBytes(1 << 20);
          return signs.get() >= before + 3;
        });
        assertThat(link.waiting()).isBetween(1L, 39L << 20);
      }
    }
  }

  private static Result applied(long sequence, int bytes) {
    return new Result(1, sequence, new Outcome.Applied(InstanceId.FIRST, new byte[bytes]));
  }

  private ClientTransport withFrames(long bytes) {
    return plugin().client(
        "c", KryoCodec::new, Settings.DEFAULTS.with(NettySettings.MAX_FRAME, bytes));
  }

  private ClientLink connect(ClientTransport client, Listener listener) throws Exception {
    return client.connect(node().address(), listener).toCompletableFuture()
        .get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
