package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.OpenSession;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.SessionOpened;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.security.Identity;
import io.synod.security.Role;
import io.synod.testkit.contracts.TransportNode.ClientEvent;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The properties of every transport for clients and for the nodes that serve them. */
@ExtendWith(Expects.Reporter.class)
public abstract class ClientTransportContract extends PluginContract {
  private static final int MANY = 3_000;
  private static final int THREADS = 4;
  private static final Identity USER = new Identity(Role.WRITE, "alice");

  private TransportNode node;
  private ClientTransport client;

  /** The plugin under test. */
  protected abstract Plugins.TransportPlugin plugin();

  final Plugins.TransportPlugin tested() {
    return injected(plugin());
  }

  /** Settings for the plugin. */
  protected Settings settings() {
    return Settings.DEFAULTS;
  }

  /** The side of the node. */
  protected final TransportNode node() {
    return node;
  }

  /** The side of the client. */
  protected final ClientTransport client() {
    return client;
  }

  /** Records the messages that a client receives, and the end of the connection. */
  protected static final class Listener implements ClientTransport.Listener {
    private static final ClientMessage END = new ClientMessage.Pong();
    private final BlockingQueue<ClientMessage> heard = new LinkedBlockingQueue<>();

    /** A listener without messages. */
    public Listener() {}

    @Override
    public void onMessage(ClientMessage message) {
      heard.add(message);
    }

    @Override
    public void onClosed() {
      heard.add(END);
    }

    /** Waits for the next message; fails if none comes. */
    public ClientMessage next() throws InterruptedException {
      ClientMessage next = heard.poll(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
      assertThat(next).withFailMessage("waited %s s in vain for a call of the client's listener",
          TransportNode.TIMEOUT_SECONDS).isNotNull();
      return next;
    }

    /** Receives messages until the connection is closed. */
    public void awaitEnd() throws InterruptedException {
      ClientMessage message = next();
      while (message != END) {
        message = next();
      }
      assertThat(heard).as("calls of the listener after onClosed").isEmpty();
    }
  }

  @BeforeEach
  @Expects("With port 0, start binds a free port, and listening returns it. Several transports"
      + " can run in one JVM.")
  final void start() throws TransportException {
    node = TransportNode.start(
        tested(), "c", "n1", TransportContract.reservedAddress(), settings());
    client = tested().client("c", KryoCodec::new, settings());
  }

  @AfterEach
  @Expects("Close returns without an exception. After it, send, flush, peers and close do"
      + " nothing and throw nothing.")
  final void stop() {
    client.close();
    node.close();
  }

  /** Connects; fails if that takes longer than the time limit of the tests. */
  protected final ClientLink connect(Listener listener) throws Exception {
    return client.connect(node.address(), listener).toCompletableFuture()
        .get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  @Expects("A client connects to the node's address. Its messages go to the ClientReceiver and"
      + " not to the PeerReceiver, and answers return on the link.")
  void transportsRequestsAndAnswers() throws Exception {
    Listener listener = new Listener();
    ClientLink link = connect(listener);
    link.send(new OpenSession(5));
    ClientEvent asked = node.nextClientEvent();
    assertThat(asked.message()).isEqualTo(new OpenSession(5));
    asked.link().send(new SessionOpened(5, 9));
    assertThat(listener.next()).isEqualTo(new SessionOpened(5, 9));
    assertThat(node.arrived()).as("delivered messages").isEmpty();
  }

  @Test
  @Expects("At the node, tlsSession of a link has the certificate of its client.")
  void showsTheCertificateOfAClient(@TempDir Path keys) throws Exception {
    KeyedTransports tls = keyed(keys);
    try (TransportNode n2 = tls.start("n2");
        ClientTransport user = tls.client("c", KryoCodec::new, tls.of(USER))) {
      linkTo(n2, user).send(new OpenSession(5));
      ClientEvent asked = n2.nextClientEvent();
      assertThat(asked.message()).as("n2 has logged %s", n2.lines()).isEqualTo(new OpenSession(5));
    }
  }

  @Test
  @Expects("Unless both client and node have a trusted certificate, connect fails.")
  void connectsOnlyIfBothSidesAreAuthenticated(@TempDir Path keys) throws Exception {
    KeyedTransports tls = keyed(keys);
    Identity n2 = Identity.node("n2");
    for (Map.Entry<String, Settings> wrong : tls.untrusted(USER).entrySet()) {
      assertNoLink(tls, tls.of(n2), wrong.getValue(), "the client has " + wrong.getKey());
    }
    for (Map.Entry<String, Settings> wrong : tls.untrusted(n2).entrySet()) {
      assertNoLink(tls, wrong.getValue(), tls.of(USER), "the node has " + wrong.getKey());
    }
  }

  @Test
  @Expects("With synod.security = mixed, a node serves clients with and without keys, and"
      + " tlsSession has the certificate of the first.")
  void aMixedNodeServesClientsWithAndWithoutKeys(@TempDir Path keys) throws Exception {
    KeyedTransports tls = keyed(keys);
    try (TransportNode n2 = tls.start("n2", tls.mixed("n2"));
        ClientTransport before = tls.client("c", KryoCodec::new, tls.withoutKeys());
        ClientTransport after = tls.client("c", KryoCodec::new, tls.of(USER))) {
      linkTo(n2, before).send(new OpenSession(5));
      assertThat(n2.nextClientEvent().link().tlsSession()).isEmpty();
      linkTo(n2, after).send(new OpenSession(5));
      assertThat(n2.nextClientEvent().link().tlsSession().map(Identity::ofPeer))
          .contains(List.of(USER));
    }
  }

  @Test
  @Expects("The name of a node's host is not checked, also with the trust manager of an"
      + " application.")
  void aClientWithItsOwnManagersChecksNoHostName(@TempDir Path keys) throws Exception {
    KeyedTransports tls = keyed(keys);
    try (TransportNode n2 = tls.start("n2");
        ClientTransport user = tls.client("c", KryoCodec::new, tls.withManagers(USER))) {
      linkTo(n2, user).send(new OpenSession(5));
      assertThat(n2.nextClientEvent().message()).isEqualTo(new OpenSession(5));
    }
  }

  private KeyedTransports keyed(Path keys) throws GeneralSecurityException {
    return new KeyedTransports(
        tested(), settings(), keys, Authentication.TLS, Authentication.TLS_FOR_CLIENTS);
  }

  private static void assertNoLink(
      KeyedTransports tls, Settings ofNode, Settings ofClient, String why) throws Exception {
    try (TransportNode n2 = tls.start("n2", ofNode);
        ClientTransport user = tls.client("c", KryoCodec::new, ofClient)) {
      assertThatThrownBy(() -> linkTo(n2, user), "%s", why).isInstanceOf(ExecutionException.class);
    }
  }

  private static ClientLink linkTo(TransportNode to, ClientTransport from) throws Exception {
    return from.connect(to.address(), new Listener()).toCompletableFuture()
        .get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  @Expects("Requests and answers of one connection arrive whole, once and in order, without a"
      + " flush.")
  void keepsTheOrderInBothDirections() throws Exception {
    Listener listener = new Listener();
    ClientLink link = connect(listener);
    for (int i = 0; i < MANY; i++) {
      link.send(new Submit(1, i, 0, List.of(new byte[i % 300])));
    }
    for (int i = 0; i < MANY; i++) {
      ClientEvent event = node.nextClientEvent();
      Submit submit = (Submit) event.message();
      assertThat(submit.sequence()).isEqualTo(i);
      assertThat(submit.commands().get(0)).hasSize(i % 300);
      event.link().send(new Result(
          1, i, new Outcome.Applied(InstanceId.FIRST, new byte[i % 300])));
    }
    for (int i = 0; i < MANY; i++) {
      assertThat(((Result) listener.next()).sequence()).isEqualTo(i);
    }
  }

  @Test
  @Expects("sendAll sends the messages that its list has during the call, in order.")
  void theCallerOfSendAllMayUseItsListAgain() throws Exception {
    Listener listener = new Listener();
    connect(listener).send(new OpenSession(1));
    ClientLink answers = node.nextClientEvent().link();
    List<ClientMessage> list = new ArrayList<>();
    for (int i = 0; i < MANY; i += 2) {
      list.addAll(List.of(new SessionOpened(i, 1), new SessionOpened(i + 1, 1)));
      answers.sendAll(list);
      list.clear();
    }
    for (int i = 0; i < MANY; i++) {
      assertThat(listener.next()).isEqualTo(new SessionOpened(i, 1));
    }
  }

  @Test
  @Expects("Several threads may send on one link at once, and the messages of each stay in"
      + " order.")
  void answersMayComeFromAnyThread() throws Exception {
    Listener listener = new Listener();
    connect(listener).send(new OpenSession(1));
    ClientLink answers = node.nextClientEvent().link();
    CountDownLatch together = new CountDownLatch(1);
    for (int t = 0; t < THREADS; t++) {
      int session = t;
      new Thread(() -> {
        try {
          together.await();
          for (int i = 0; i < MANY; i++) {
            answers.send(new Result(
                session, i, new Outcome.Applied(InstanceId.FIRST, new byte[16])));
          }
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }).start();
    }
    together.countDown();
    int[] expected = new int[THREADS];
    for (int i = 0; i < THREADS * MANY; i++) {
      Result result = (Result) listener.next();
      assertThat(result.sequence()).isEqualTo(expected[(int) result.session()]++);
    }
  }

  @Test
  @Expects("Each connect makes a connection of its own, which gets only its own answers.")
  void manyConnectionsAreSeparate() throws Exception {
    Listener[] listeners = new Listener[20];
    for (int i = 0; i < listeners.length; i++) {
      listeners[i] = new Listener();
      connect(listeners[i]).send(new OpenSession(i));
    }
    for (int i = 0; i < listeners.length; i++) {
      ClientEvent event = node.nextClientEvent();
      event.link().send(new SessionOpened(((OpenSession) event.message()).nonce(), 1));
    }
    for (int i = 0; i < listeners.length; i++) {
      assertThat(listeners[i].next()).isEqualTo(new SessionOpened(i, 1));
    }
  }

  @Test
  @Expects("For a client of another cluster, connect fails with a TransportException that has"
      + " the address and both names in single quotes. The node logs a line with the word"
      + " client and both names in single quotes.")
  void bothSidesRefuseAnotherCluster() throws Exception {
    try (ClientTransport stranger = tested().client("other", KryoCodec::new, settings())) {
      assertThatThrownBy(() -> stranger.connect(node.address(), new Listener())
          .toCompletableFuture().get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class).cause()
          .isInstanceOf(TransportException.class).hasMessageContaining(node.address().toString())
          .hasMessageContaining("'c'").hasMessageContaining("'other'");
      node.says("client", "'c'", "'other'");
    }
  }

  @Test
  @Expects("If no node listens, connect fails with a TransportException that has the address.")
  void connectingToAClosedPortFails() {
    PeerAddress address = node.address();
    node.close();
    assertThatThrownBy(() -> connect(new Listener()))
        .isInstanceOf(ExecutionException.class).cause()
        .isInstanceOf(TransportException.class).hasMessageContaining(address.toString());
  }

  @Test
  @Expects("When a client closes its link, the node gets onClientClosed with the same link"
      + " object as before, and the client gets onClosed as its last call. Later answers are"
      + " dropped without an exception.")
  void theNodeLearnsThatAClientHasDisconnected() throws Exception {
    Listener listener = new Listener();
    ClientLink link = connect(listener);
    link.send(new OpenSession(1));
    ClientLink seen = node.nextClientEvent().link();
    link.close();
    ClientEvent event = node.nextClientEvent();
    assertThat(event.message()).as("a message instead of onClientClosed").isNull();
    assertThat(event.link()).isSameAs(seen);
    seen.send(new SessionOpened(1, 1));
    listener.awaitEnd();
  }

  @Test
  @Expects("When the node closes a link, the client gets onClosed and the node gets"
      + " onClientClosed. Other connections continue.")
  void theClientLearnsThatTheNodeHasDisconnected() throws Exception {
    Listener cut = new Listener();
    Listener kept = new Listener();
    connect(cut).send(new OpenSession(1));
    ClientLink seen = node.nextClientEvent().link();
    ClientLink other = connect(kept);
    seen.close();
    cut.awaitEnd();
    assertThat(node.nextClientEvent().message()).as("a message instead of onClientClosed").isNull();
    other.send(new OpenSession(2));
    assertThat(node.nextClientEvent().message()).isEqualTo(new OpenSession(2));
  }

  @Test
  @Expects("When the node's transport is closed, its clients get onClosed. Their links then"
      + " ignore send and close.")
  void closingTheNodeEndsItsConnections() throws Exception {
    Listener listener = new Listener();
    ClientLink link = connect(listener);
    node.close();
    listener.awaitEnd();
    link.send(new OpenSession(1));
    link.close();
  }

  @Test
  @Expects("When a ClientTransport is closed, both ends of its connections are told, and connect"
      + " fails with a TransportException. A second close does nothing.")
  void closingTheClientEndsItsConnectionsAndRefusesNewOnes() throws Exception {
    Listener listener = new Listener();
    connect(listener).send(new OpenSession(1));
    node.nextClientEvent();
    client.close();
    listener.awaitEnd();
    assertThat(node.nextClientEvent().message()).as("a message instead of onClientClosed").isNull();
    assertThatThrownBy(() -> connect(new Listener())).isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(TransportException.class);
    client.close();
  }
}
