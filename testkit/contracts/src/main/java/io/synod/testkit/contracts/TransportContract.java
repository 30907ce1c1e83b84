package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.effect.PluginMessages;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.TransportNode.Received;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The properties of every transport between nodes; {@link ClientTransportContract} is about
 * clients.
 */
@ExtendWith(Expects.Reporter.class)
public abstract class TransportContract extends PluginContract {
  /** Any free port of this host. */
  protected static final PeerAddress ANYWHERE = new PeerAddress("127.0.0.1", 0);

  private static final int MANY = 5_000;
  private static final int LARGE = 8 * 1024 * 1024;

  private final List<TransportNode> started = new ArrayList<>();

  /** The plugin under test. */
  protected abstract Plugins.TransportPlugin plugin();

  final Plugins.TransportPlugin tested() {
    return injected(plugin());
  }

  /** Settings for the plugin. */
  protected Settings settings() {
    return Settings.DEFAULTS;
  }

  /**
   * Settings under which a peer's queue holds less than {@code messages} of that size. Override it
   * unless the plugin has the key {@code synod.transport.peer-queue}.
   */
  protected Settings smallQueue(int messages, int bytes) {
    return settingsWith("synod.transport.peer-queue", (long) messages * bytes, "smallQueue");
  }

  @SuppressWarnings("unchecked") // Sizes are of the type Long.
  final Settings settingsWith(String key, long bytes, String method) {
    return settings().with((Setting<Long>) tested().settings().stream()
        .filter(setting -> setting.key().equals(key)).findFirst().orElseThrow(() ->
            new AssertionError("the plugin has no key " + key + ": override " + method)), bytes);
  }

  /** Starts a node of cluster {@code c}, closed after the test. */
  protected final TransportNode node(String name) throws TransportException {
    return node("c", name, ANYWHERE, settings());
  }

  /** Starts a node, closed after the test. */
  protected final TransportNode node(
      String cluster, String name, PeerAddress listen, Settings with) throws TransportException {
    TransportNode node = TransportNode.start(tested(), cluster, name, listen, with);
    started.add(node);
    return node;
  }

  private TransportNode n1;
  private TransportNode n2;

  @BeforeEach
  @Expects("With port 0, start binds a free port, and listening returns it. Several transports"
      + " can run in one JVM.")
  final void twoNodes() throws TransportException {
    n1 = node("n1");
    n2 = node("c", "n2", reservedAddress(), settings()); // some tests restart it there
    n1.knows(n2);
    n2.knows(n1);
  }

  @AfterEach
  @Expects("Close returns without an exception. After it, send, flush, peers and close do"
      + " nothing and throw nothing.")
  final void closeAll() {
    started.forEach(TransportNode::close);
  }

  /** The first of two nodes that know each other. */
  protected final TransportNode n1() {
    return n1;
  }

  /** The second of two nodes that know each other. */
  protected final TransportNode n2() {
    return n2;
  }

  @Test
  @Expects("Two nodes that have each other as peers exchange messages, and the receiver learns"
      + " the id of the sender. After the first message has arrived, the next is not lost.")
  void deliversMessagesInBothDirections() throws Exception {
    n1.reaches(n2, 1);
    n2.reaches(n1, 2);
  }

  @Test
  @Expects("With keys, nodes exchange messages if each has its own certificate.")
  void deliversMessagesBetweenAuthenticatedPeers(@TempDir Path keys) throws Exception {
    KeyedTransports tls = new KeyedTransports(tested(), settings(), keys, Authentication.TLS);
    try (TransportNode n3 = tls.start("n3"); TransportNode n4 = tls.start("n4")) {
      n3.knows(n4);
      n4.knows(n3);
      n3.reaches(n4, 1);
      n4.reaches(n3, 2);
    }
  }

  @Test
  @Expects("Nothing is delivered from a peer without a trusted certificate that names it. The"
      + " receiver logs a line.")
  void deliversNothingFromAnUnauthenticatedPeer(@TempDir Path keys) throws Exception {
    KeyedTransports tls = new KeyedTransports(tested(), settings(), keys, Authentication.TLS);
    for (Map.Entry<String, Settings> wrong : tls.notOf("n4").entrySet()) {
      try (TransportNode n3 = tls.start("n3");
          TransportNode n4 = tls.start("n4", wrong.getValue())) {
        n4.sendsUntilRefusedBy(n3, n3);
        assertThat(n3.arrived()).as("n4 has %s", wrong.getKey()).isEmpty();
      }
    }
  }

  @Test
  @Expects("Nothing is sent to a peer without a trusted certificate that names it. The sender"
      + " logs a line.")
  void sendsNothingToAnUnauthenticatedPeer(@TempDir Path keys) throws Exception {
    KeyedTransports tls = new KeyedTransports(tested(), settings(), keys, Authentication.TLS);
    for (Map.Entry<String, Settings> wrong : tls.notOf("n4").entrySet()) {
      try (TransportNode n3 = tls.start("n3");
          TransportNode n4 = tls.start("n4", wrong.getValue())) {
        n3.sendsUntilRefusedBy(n3, n4);
        assertThat(n4.arrived()).as("n4 has %s", wrong.getKey()).isEmpty();
      }
    }
  }

  @Test
  @Expects("With synod.security = mixed, a node exchanges messages with peers that have no keys,"
      + " with mixed ones, and with those that require TLS.")
  void aMixedNodeTalksToPeersAtEachStepOfTheSwapToTls(@TempDir Path keys) throws Exception {
    KeyedTransports tls = new KeyedTransports(tested(), settings(), keys, Authentication.TLS);
    try (TransportNode mixed = tls.start("n3", tls.mixed("n3"));
        TransportNode before = tls.start("n4", tls.withoutKeys());
        TransportNode alike = tls.start("n5", tls.mixed("n5"));
        TransportNode after = tls.start("n6")) {
      for (TransportNode peer : List.of(before, alike, after)) {
        mixed.knows(peer);
        peer.knows(mixed);
        mixed.reaches(peer, 1);
        peer.reaches(mixed, 2);
      }
    }
  }

  @Test
  @Expects("While a connection lasts and its queue has room, each message arrives once and in"
      + " order. With default settings there is room for 5,000 messages of together 5 MB.")
  void keepsTheOrderOfAConnection() throws Exception {
    n1.reaches(n2, 1);
    Random random = new Random(3);
    for (int i = 0; i < MANY; i++) {
      boolean large = random.nextInt(5) == 0;
      n1.queue(n2.id(), large ? chunk(i, random.nextInt(9_000)) : new ReadIndex(i));
      if (random.nextInt(20) == 0) {
        n1.flush();
      }
    }
    n1.flush();
    for (int i = 0; i < MANY; i++) {
      assertThat(number(n2.next())).as("the number of the next message").isEqualTo(i);
    }
  }

  @Test
  @Expects("A message that is sent to several peers in one turn arrives whole at each, and in"
      + " order with the others.")
  void sendsOneMessageToSeveralPeers() throws Exception {
    TransportNode n3 = node("n3");
    n3.knows(n1);
    n1.knows(n3);
    n1.reaches(n2, 1);
    n1.reaches(n3, 2);
    for (int size : new int[] {10, 20_000, 300_000}) {
      SnapshotChunk chunk = chunk(size, size);
      n1.queue(n2.id(), chunk);
      n1.queue(n3.id(), chunk);
      n1.queue(n2.id(), new ReadIndex(size));
      n1.flush();
      assertIsChunk(n2.next(), chunk);
      assertThat(number(n2.next())).as("the number of the next message").isEqualTo(size);
      assertIsChunk(n3.next(), chunk);
    }
  }

  @Test
  @Expects("A small message stays in the queue until flush is called.")
  void messagesWaitForTheFlush() throws Exception {
    n1.reaches(n2, 1);
    n2.reaches(n1, 2);
    n1.queue(n2.id(), new ReadIndex(77));
    for (int i = 0; i < 50; i++) {
      n2.reaches(n1, 100 + i);
    }
    assertThat(n2.arrived()).as("delivered messages").isEmpty();
    n1.flush();
    assertThat(number(n2.next())).as("the number of the next message").isEqualTo(77);
  }

  @Test
  @Expects("A second flush sends no message again.")
  void aSecondFlushSendsNoMessageAgain() throws Exception {
    n1.reaches(n2, 1);
    n1.send(n2.id(), new ReadIndex(5));
    n1.flush();
    n1.flush();
    n1.send(n2.id(), new ReadIndex(6));
    assertThat(number(n2.next())).as("the number of the next message").isEqualTo(5);
    assertThat(number(n2.next())).as("the number of the next message").isEqualTo(6);
  }

  @Test
  @Expects("A message of sendAhead arrives once, like any other.")
  void aMessageThatIsSentAheadArrivesOnce() throws Exception {
    n1.reaches(n2, 1);
    n2.reaches(n1, 2);
    n1.sendAhead(n2.id(), new ReadIndex(5));
    assertThat(n2.next()).isEqualTo(new Received(n1.id(), new ReadIndex(5)));
    n1.send(n2.id(), new ReadIndex(6));
    assertThat(number(n2.next())).as("the number of the next message").isEqualTo(6);
  }

  @Test
  @Expects("If prepare returns a task, its messages arrive only after that has run.")
  void preparedMessagesWaitForTheirTask() throws Exception {
    n1.reaches(n2, 1);
    Optional<Runnable> task = n1.prepare(n2.id(), new ReadIndex(5));
    n1.send(n2.id(), new ReadIndex(6));
    assertThat(number(n2.next())).as("the number of the next message").isEqualTo(6);
    if (task.isPresent()) {
      task.get().run();
      assertThat(number(n2.next())).as("the number of the next message").isEqualTo(5);
    }
  }

  @Test
  @Expects("A message to an unknown node or to the node itself is dropped without an exception,"
      + " even if the node is among its own peers.")
  void dropsMessagesToUnknownPeersAndToItself() throws Exception {
    n1.knows(n1);
    n1.send(NodeId.of("nobody"), new ReadIndex(1));
    n1.send(n1.id(), new ReadIndex(1));
    n1.reaches(n2, 2);
    n2.reaches(n1, 3);
    assertThat(n1.arrived()).as("delivered messages").isEmpty();
  }

  @Test
  @Expects("Nothing is delivered to a node of another cluster. Both nodes log a line with the"
      + " word cluster and both names in single quotes, as in: cluster 'a' is not 'b'.")
  void bothSidesRefuseAnotherCluster() throws Exception {
    TransportNode stranger = node("other", "n3", ANYWHERE, settings());
    n1.knows(stranger);
    stranger.knows(n1);
    sendUntilRefused(n1, stranger, "cluster", "'c'", "'other'");
    assertThat(stranger.arrived()).as("delivered messages").isEmpty();
    n1.reaches(n2, 2);
  }

  @Test
  @Expects("Nothing is delivered from a node that is not a peer. Both nodes log a line with the"
      + " id of the sender.")
  void anUnknownSenderIsRefusedOnBothSides() throws Exception {
    TransportNode unknown = node("n3");
    unknown.knows(n1);
    sendUntilRefused(unknown, n1, "n3");
    assertThat(n1.arrived()).as("delivered messages").isEmpty();
    n1.reaches(n2, 2);
  }

  @Test
  @Expects("After listenToAll(true) messages of any node of the cluster are delivered. After"
      + " listenToAll(false) a node that is not a peer is refused again, also on an open"
      + " connection, and both log its id.")
  void anUnknownSenderIsAcceptedWhileTheNodeAcceptsAll() throws Exception {
    TransportNode unknown = node("n3");
    unknown.knows(n1);
    n1.listensToAll(true);
    unknown.reaches(n1, 1);
    n1.listensToAll(false);
    sendUntilRefused(unknown, n1, "n3");
    n2.reaches(n1, 2);
  }

  @Test
  @Expects("Another node at the address of a peer receives nothing. The sender logs a line with"
      + " both ids and the address.")
  void anotherNodeAtTheAddressOfAPeerReceivesNothing() throws Exception {
    TransportNode n3 = node("n3");
    n3.knows(n1);
    n1.knows(NodeId.of("n9"), n3.address());
    n1.send(NodeId.of("n9"), new ReadIndex(1));
    n1.says("n9", "n3", n3.address().toString());
    assertThat(n3.arrived()).as("delivered messages").isEmpty();
  }

  /**
   * Checks that no message to a peer is lost if the address of another peer leads to it. The
   * contract does not demand this: call it from a test of your own. Blocks until it has passed.
   */
  protected final void assertThatStrayCallsCutNoConnection() throws Exception {
    n1.reaches(n2, 1);
    for (int i = 0; i < 3; i++) {
      NodeId gone = NodeId.of("gone" + i);
      n1.knows(gone, n2.address());
      n1.send(gone, new ReadIndex(1));
      n1.says(gone.name(), "n2");
      n1.send(n2.id(), new ReadIndex(10 + i));
      assertThat(number(n2.next())).as("the number of the next message").isEqualTo(10 + i);
    }
  }

  @Test
  @Expects("A node that peers no longer names is refused, also on an open connection, and both"
      + " log its id. It is accepted again when it is named again.")
  void messagesOfARemovedPeerAreDropped() throws Exception {
    n1.reaches(n2, 1);
    n2.forgets(n1.id());
    sendUntilRefused(n1, n2, "n1");
    n2.knows(n1);
    n1.reaches(n2, 50);
  }

  @Test
  @Expects("The queue for a peer that cannot be reached is limited by a setting. When the peer"
      + " appears, no more than about that limit arrives, and then new messages do.")
  void theQueueForAnUnreachablePeerIsLimited() throws Exception {
    int size = 64 * 1024;
    int bound = 32;
    TransportNode sender = node("c", "n4", ANYWHERE, smallQueue(bound, size));
    PeerAddress free = freeAddress();
    NodeId away = NodeId.of("n5");
    sender.knows(away, free);
    byte[] bytes = chunk(1, size).bytes();
    for (int i = 1; i <= 20 * bound; i++) {
      sender.send(away, new SnapshotChunk(InstanceId.FIRST, i, 0, bytes));
    }
    TransportNode n5 = node("c", "n5", free, settings());
    n5.knows(sender);
    sender.send(away, new ReadIndex(MANY));
    for (int i = 0; i < 20 * bound; i++) {
      sender.queue(away, new SnapshotChunk(InstanceId.FIRST, MANY, 0, bytes));
    }
    sender.flush();
    assertThat(n5.arrived()).as("delivered messages").hasSizeLessThan(3 * bound);
    sender.reaches(n5, 9);
  }

  @Test
  @Expects("A peer that restarts at its address is reached again in both directions, without"
      + " another call of peers.")
  void aPeerIsFoundAgainAtTheSameAddress() throws Exception {
    n1.reaches(n2, 1);
    PeerAddress address = n2.address();
    for (int round = 0; round < 3; round++) {
      n2.close();
      n1.send(n2.id(), new ReadIndex(7));
      TransportNode again = node("c", "n2", address, settings());
      again.knows(n1);
      n1.reaches(again, 10 + round);
      again.reaches(n1, 20 + round);
      n2 = again;
    }
  }

  @Test
  @Expects("A peer that has moved is reached in both directions once peers has given its new"
      + " address.")
  void aPeerIsFoundAgainAtAnotherAddress() throws Exception {
    n1.reaches(n2, 1);
    n2.close();
    TransportNode moved = node("n2");
    moved.knows(n1);
    n1.knows(moved);
    n1.reaches(moved, 2);
    moved.reaches(n1, 3);
  }

  @Test
  @Expects("If the address is in use, start throws a TransportException whose message has the"
      + " address and the node's id.")
  void aTakenPortIsReportedWithItsAddress() {
    assertThatThrownBy(() -> node("c", "n6", n1.address(), settings()))
        .isInstanceOf(TransportException.class)
        .hasMessageContaining(n1.address().toString()).hasMessageContaining("n6");
  }

  @Test
  @Expects("When close has returned, no more messages are delivered, and another transport can"
      + " bind the address at once.")
  void closeReleasesTheAddressAndEndsDelivery() throws Exception {
    n1.reaches(n2, 1);
    PeerAddress address = n2.address();
    for (int i = 0; i < 200; i++) {
      n1.send(n2.id(), new ReadIndex(i));
    }
    n2.close();
    int arrived = n2.arrived().size();
    TransportNode again = node("c", "n2", address, settings());
    again.knows(n1);
    n1.reaches(again, 300);
    assertThat(n2.arrived()).as("delivered messages").hasSize(arrived);
    n2.close();
  }

  @Test
  @Expects("Close returns without an exception. After it, send, flush, peers and close do"
      + " nothing and throw nothing.")
  void callsAfterCloseHaveNoEffect() throws Exception {
    n1.reaches(n2, 1);
    n1.close();
    n1.queue(n2.id(), chunk(1, 100));
    n1.flush();
    n1.forgets(n2.id());
    n1.close();
  }

  @Test
  @Expects("With default settings a message of 8 MiB arrives whole.")
  void aLargeMessageArrivesWhole() throws Exception {
    n1.reaches(n2, 1);
    SnapshotChunk large = chunk(5, LARGE);
    n1.send(n2.id(), large);
    assertIsChunk(n2.next(), large);
  }

  @Test
  @Expects("The messages of plugins arrive unchanged, from the empty one to the largest.")
  void carriesTheMessagesOfPlugins() throws Exception {
    n1.reaches(n2, 1);
    for (int size : new int[] {0, 1, PluginMessages.MAX_BYTES}) {
      PluginMessage sent = new PluginMessage("zones", chunk(size, size).bytes());
      n1.send(n2.id(), sent);
      assertThat(n2.next().message()).as("expected the plugin's %s bytes unchanged", size)
          .usingRecursiveComparison().withStrictTypeChecking()
          .withEqualsForType(Arrays::equals, byte[].class).isEqualTo(sent);
    }
  }

  /** Sends until both nodes have logged why messages are refused. */
  private static void sendUntilRefused(TransportNode from, TransportNode to, String... parts)
      throws InterruptedException {
    from.sendsUntilBothSpeak(to);
    to.says(parts);
    from.says(parts);
  }

  static PeerAddress reservedAddress() {
    return new PeerAddress(FreePorts.HOST, FreePorts.one());
  }

  /** An address that was in use and is free now. */
  protected final PeerAddress freeAddress() throws TransportException {
    TransportNode node = node("c", "free", reservedAddress(), settings());
    node.close();
    return node.address();
  }

  /** A message of about that size, which its number distinguishes from others. */
  protected static SnapshotChunk chunk(long number, int size) {
    byte[] bytes = new byte[size];
    new Random(number).nextBytes(bytes);
    return new SnapshotChunk(InstanceId.FIRST, number, 0, bytes);
  }

  /** The number of a message made by {@link #chunk} or of a ReadIndex. */
  protected static long number(Received received) {
    return received.message() instanceof SnapshotChunk chunk
        ? chunk.length() : ((ReadIndex) received.message()).request();
  }

  /** Checks the content of a chunk. */
  protected static void assertIsChunk(Received received, SnapshotChunk expected) {
    assertThat(received.message()).isInstanceOf(SnapshotChunk.class);
    SnapshotChunk found = (SnapshotChunk) received.message();
    assertThat(found.length()).isEqualTo(expected.length());
    assertThat(found.bytes()).isEqualTo(expected.bytes());
  }
}
