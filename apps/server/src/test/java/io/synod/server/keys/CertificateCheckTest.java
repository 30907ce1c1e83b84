package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.log.Position;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.OpenSession;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.codec.KryoCodec;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.testkit.contracts.TransportNode;
import io.synod.transport.netty.NettyTransportPlugin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who can connect to a node that has a certificate. */
@Tag("slow")
class CertificateCheckTest {
  private static final PeerAddress ANYWHERE = new PeerAddress("127.0.0.1", 0);

  @TempDir
  private Path directory;
  private TestAuthority authority;
  private TransportNode n1;

  @BeforeEach
  void startNode() throws TransportException {
    authority = TestAuthority.in(directory.resolve("keys"));
    n1 = node("n1", authority.node("n1"));
  }

  @AfterEach
  void stopNode() {
    n1.close();
  }

  private static TransportNode node(String id, Path keys) throws TransportException {
    return TransportNode.start(new NettyTransportPlugin(), "c", id, ANYWHERE,
        TlsPlugin.with(Settings.DEFAULTS.with(SecuritySettings.LOG_READERS, "ann, bob"), keys));
  }

  @Test
  void aNodeCannotUseTheCertificateOfAnotherMember() throws Exception {
    try (TransportNode forger = node("n2", authority.node("n3"))) {
      n1.knows(forger.id(), forger.address());
      forger.knows(n1.id(), n1.address());
      forger.send(n1.id(), new ReadIndex(1));
      n1.says("refuses node n2", "is not that of n2", "synod:node:n2");
    }
  }

  @Test
  void aUserCannotBeANode() throws Exception {
    try (TransportNode forger = node("n2", authority.user(Role.ADMIN, "n2"))) {
      n1.knows(forger.id(), forger.address());
      forger.knows(n1.id(), n1.address());
      forger.send(n1.id(), new ReadIndex(1));
      n1.says("refuses node n2", "synod:node:n2");
    }
  }

  @Test
  void aNodeSendsNothingToACertificateOfAnotherMember() throws Exception {
    try (TransportNode forger = node("n2", authority.node("n3"))) {
      forger.knows(n1.id(), n1.address());
      n1.knows(forger.id(), forger.address());
      n1.send(forger.id(), new ReadIndex(1));
      n1.says("the certificate there is not that of n2");
    }
  }

  @Test
  void aNodeOfAnotherAuthorityIsRefused() throws Exception {
    TestAuthority foreign = TestAuthority.in(directory.resolve("foreign"));
    try (TransportNode forger = node("n2", foreign.node("n2"))) {
      n1.knows(forger.id(), forger.address());
      forger.knows(n1.id(), n1.address());
      forger.send(n1.id(), new ReadIndex(1));
      forger.says("TLS failed");
    }
  }

  @Test
  void aNodeWithoutACertificateIsRefused() throws Exception {
    try (TransportNode plain = TransportNode.start(
        new NettyTransportPlugin(), "c", "n2", ANYWHERE, Settings.DEFAULTS)) {
      n1.knows(plain.id(), plain.address());
      plain.knows(n1.id(), n1.address());
      plain.send(n1.id(), new ReadIndex(1));
      n1.says("refuses a node", "requires TLS");
      plain.says("requires TLS", "synod.security = mixed");

      n1.send(plain.id(), new ReadIndex(2));

      plain.says("the caller uses TLS", "no synod.keys");
      n1.says("closes the connection to n2", "no synod.keys");
    }
  }

  private static TransportNode mixed(String id, Path keys) throws TransportException {
    return TransportNode.start(new NettyTransportPlugin(), "c", id, ANYWHERE,
        TlsPlugin.with(Settings.DEFAULTS, keys).with(SecuritySettings.SECURITY, "mixed"));
  }

  private static void exchange(TransportNode one, TransportNode other) throws Exception {
    one.knows(other.id(), other.address());
    other.knows(one.id(), one.address());
    one.send(other.id(), new ReadIndex(1));
    other.send(one.id(), new ReadIndex(2));
    assertThat(other.next().message()).isEqualTo(new ReadIndex(1));
    assertThat(one.next().message()).isEqualTo(new ReadIndex(2));
  }

  @Test
  void aMixedNodeTalksToNodesWithAndWithoutTlsAndNamesThoseWithout() throws Exception {
    try (TransportNode mixed = mixed("n2", authority.node("n2"));
        TransportNode plain = TransportNode.start(
            new NettyTransportPlugin(), "c", "n3", ANYWHERE, Settings.DEFAULTS)) {
      exchange(mixed, n1);
      exchange(mixed, plain);

      assertThat(mixed.lines())
          .anyMatch(line -> line.matches("sends to n3 .* without TLS: it has no synod.keys"))
          .anyMatch(line -> line.matches("accepts node n3 .* without TLS"))
          .noneMatch(line -> line.contains("n1"));
    }
  }

  @Test
  void aMixedNodeWithAWrongCertificateNamesTheFailureOfTls() throws Exception {
    TestAuthority foreign = TestAuthority.in(directory.resolve("foreign"));
    try (TransportNode mixed = mixed("n2", foreign.node("n2"))) {
      n1.knows(mixed.id(), mixed.address());
      mixed.knows(n1.id(), n1.address());

      mixed.send(n1.id(), new ReadIndex(1));

      mixed.says("closes the connection to n1", "TLS failed");
      n1.says("refuses a node", "requires TLS");
    }
  }

  @Test
  void aClientWithoutACertificateIsRefused() {
    try (ClientTransport plain =
        new NettyTransportPlugin().client("c", KryoCodec::new, Settings.DEFAULTS)) {
      assertThatThrownBy(() -> connect(plain, new LinkedBlockingQueue<>()))
          .hasCauseInstanceOf(TransportException.class);
    }
  }

  @Test
  void nothingOfAReaderReachesTheNodeThatCausesALogEntry() throws Exception {
    BlockingQueue<ClientMessage> answers = new LinkedBlockingQueue<>();
    try (ClientTransport reader = client(authority.user(Role.READ, "bob"))) {
      ClientLink link = connect(reader, answers);
      link.send(new Submit(1, 7, 0, List.of(new byte[1])));
      link.send(new OpenSession(5));
      link.send(new ClientMessage.Ping(9));
      assertThat(n1.nextClientEvent().message()).isEqualTo(new ClientMessage.Ping(0));
      ClientMessage greeting = new ClientMessage.Ping(ClientMessage.Ping.GREETING);
      link.send(greeting);
      assertThat(n1.nextClientEvent().message()).as("it learns the members").isEqualTo(greeting);
      assertThat(answers.poll(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .isInstanceOfSatisfying(Refusal.class,
              refusal -> assertThat(refusal.reason()).contains("read"));
    }
  }

  @ParameterizedTest
  @CsvSource({"READ, bob, true", "ADMIN, eve, true", "WRITE, eve, false"})
  void onlyAdministratorsAndListedUsersReadTheLog(Role role, String name, boolean may)
      throws Exception {
    BlockingQueue<ClientMessage> answers = new LinkedBlockingQueue<>();
    try (ClientTransport user = client(authority.user(role, name))) {
      ClientLink link = connect(user, answers);
      link.send(new ClientMessage.ReadLog(1, Position.START, 1));
      link.send(new ClientMessage.Ping(0));
      assertThat(n1.nextClientEvent().message() instanceof ClientMessage.ReadLog).isEqualTo(may);
      if (!may) {
        assertThat(answers.poll(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS)).asString()
            .contains("synod.log.readers");
      }
    }
  }

  @Test
  void changedCertificatesAreUsedWithoutARestart() throws Exception {
    TestAuthority next = TestAuthority.in(directory.resolve("next"));
    try (ClientTransport early = client(next.user(Role.WRITE, "alice"))) {
      assertThatThrownBy(() -> connect(early, new LinkedBlockingQueue<>()))
          .hasCauseInstanceOf(TransportException.class);
      replace(next.node("n1"), directory.resolve("keys/n1"));
      connect(early, new LinkedBlockingQueue<>()).send(new OpenSession(1));
      assertThat(n1.nextClientEvent().message()).isEqualTo(new OpenSession(1));
    }
  }

  @Test
  void aHalfChangedDirectoryDoesNotStopTheNode() throws Exception {
    Files.copy(authority.node("n3").resolve("tls.key"), directory.resolve("keys/n1/tls.key"),
        StandardCopyOption.REPLACE_EXISTING);
    try (ClientTransport client = client(authority.user(Role.WRITE, "alice"))) {
      connect(client, new LinkedBlockingQueue<>()).send(new OpenSession(1));
      assertThat(n1.nextClientEvent().message()).isEqualTo(new OpenSession(1));
    }
  }

  private static void replace(Path from, Path to) throws Exception {
    for (String file : List.of("ca.crt", "tls.key", "tls.crt")) {
      Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static ClientTransport client(Path keys) {
    return new NettyTransportPlugin()
        .client("c", KryoCodec::new, TlsPlugin.with(Settings.DEFAULTS, keys));
  }

  private ClientLink connect(ClientTransport client, BlockingQueue<ClientMessage> answers)
      throws Exception {
    return client.connect(n1.address(), new ClientTransport.Listener() {
      @Override
      public void onMessage(ClientMessage message) {
        answers.add(message);
      }

      @Override
      public void onClosed() {
        // The tests look at messages only.
      }
    }).toCompletableFuture().get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
