package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.message.ClientMessage;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.commands.keys.UsersFile;
import io.synod.runtime.Synod;
import io.synod.security.Account;
import io.synod.security.Role;
import io.synod.server.kv.KeyValueMachine;
import io.synod.testkit.cluster.FreePorts;
import io.synod.transport.netty.NettyTransportPlugin;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded node with a certificate, and the clients of its own port. Its peer never runs. */
class NodeCertificateTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<ClientTransport> clients = new ArrayList<>();
  private final AtomicBoolean closed = new AtomicBoolean();
  @TempDir private Path directory;
  private TestAuthority authority;
  private Path users;
  private PeerAddress address;
  private ServerSocket peer;
  private Node node;

  @BeforeEach
  void start() throws Exception {
    authority = TestAuthority.in(directory);
    users = directory.resolve("users");
    UsersFile.put(users, "bob", Account.of(Role.WRITE, "secret"));
    peer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    address = new PeerAddress(FreePorts.HOST, FreePorts.one());
    node = Synod.node().set("synod.node", "n1").set("synod.cluster", "c")
        .set("synod.members", "n1@" + address + ",n2@127.0.0.1:" + peer.getLocalPort())
        .set("synod.data", directory.resolve("data").toString())
        .set("synod.keys", authority.node("n1").toString()).set("synod.users", users.toString())
        .stateMachine(new KeyValueMachine()).start();
  }

  @AfterEach
  void stop() throws Exception {
    clients.forEach(ClientTransport::close);
    node.close();
    peer.close();
  }

  private ClientLink connect(Path keys) throws Exception {
    ClientTransport client = new NettyTransportPlugin()
        .client("c", KryoCodec::new, TlsPlugin.with(Settings.DEFAULTS, keys));
    clients.add(client);
    return client.connect(address, new ClientTransport.Listener() {
      @Override
      public void onMessage(ClientMessage message) {
        // The tests look at the connection only.
      }

      @Override
      public void onClosed() {
        closed.set(true);
      }
    }).toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private String warning() {
    return node.status().toCompletableFuture().join().warning().orElse("");
  }

  @Test
  void theNodeReportsOnItsCertificateWithoutAnyConnection() {
    Instant first = node.resources().certificateEnd().orElseThrow();
    assertThat(warning()).doesNotContain("certificate");
    authority.node("n1", Duration.ofMinutes(5));
    await().atMost(TIMEOUT).until(() -> warning().contains("tls.crt is valid until"));
    assertThat(node.resources().certificateEnd().orElseThrow()).isBefore(first);
  }

  @Test
  void onlyMembersAndPresentUsersAreClients() throws Exception {
    assertThat(connect(authority.node("n2"))).isNotNull();
    assertThatThrownBy(() -> connect(authority.node("n9"))).hasMessageContaining("not a member");

    Path bob = authority.listedUser(Role.WRITE, "bob");
    ClientLink open = connect(bob);
    closed.set(false);
    Files.writeString(users, "");
    await().atMost(TIMEOUT).until(() -> {
      open.send(new ClientMessage.Ping(1));
      return closed.get();
    });
    assertThatThrownBy(() -> connect(bob)).hasMessageContaining("was deleted");
  }
}
