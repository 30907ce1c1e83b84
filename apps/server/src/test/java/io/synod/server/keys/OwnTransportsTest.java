package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.log.Position;
import io.synod.api.message.ClientMessage;
import io.synod.api.node.Node;
import io.synod.api.plugin.Authentication;
import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.ForwardingTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import io.synod.client.SynodClient;
import io.synod.client.SynodClientBuilder;
import io.synod.codec.KryoCodec;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.Role;
import io.synod.security.SecuredTransports;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.TransportNode;
import io.synod.testkit.fake.ListMachine;
import io.synod.transport.netty.NettyTransportPlugin;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Certificates keep their promise, whatever the transport is. */
@Tag("slow")
class OwnTransportsTest {
  private static final ClientMessage COMMAND =
      new ClientMessage.Submit(1, 1, 0, List.of(new byte[0]));

  private final String address = FreePorts.HOST + ":" + FreePorts.one();
  @TempDir private Path directory;
  private TestAuthority authority;
  private ClientReceiver gate;

  /** Wraps netty as a plugin of an earlier release does: it forwards no declaration. */
  private class Own implements Plugins.TransportPlugin {
    Settings passedOn(Settings settings) {
      return settings;
    }

    @Override
    public String name() {
      return "own";
    }

    @Override
    public String description() {
      return "for a test";
    }

    @Override
    public Transport node(Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs,
        Settings settings, Plugins.Log log) {
      return new ForwardingTransport(
          new NettyTransportPlugin().node(endpoint, codecs, passedOn(settings), log)) {
        @Override
        public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
          gate = clients;
          inner.start(peers, new HidesSessions(clients));
        }
      };
    }

    @Override
    public ClientTransport client(String cluster, Supplier<MessageCodec> codecs, Settings given) {
      return new NettyTransportPlugin().client(cluster, codecs, passedOn(given));
    }
  }

  private record HidesSessions(ClientReceiver node) implements ClientReceiver {
    @Override
    public void onClientMessage(ClientLink client, ClientMessage message) {
      node.onClientMessage(new Link(Optional.empty(), client::send, client::close), message);
    }

    @Override
    public void onClientClosed(ClientLink client) {}
  }

  private record Link(Optional<SSLSession> tlsSession, Consumer<ClientMessage> out, Runnable end)
      implements ClientLink {
    @Override
    public void send(ClientMessage message) {
      out.accept(message);
    }

    @Override
    public long waiting() {
      return 0;
    }

    @Override
    public void close() {
      end.run();
    }
  }

  /** Uses no TLS. */
  private Own plain(Authentication declared, boolean asksForKeys) {
    return new Own() {
      @Override
      Settings passedOn(Settings settings) {
        if (asksForKeys) {
          assertThat(TransportKeys.of(settings)).isPresent();
        }
        return Settings.DEFAULTS;
      }

      @Override
      public Authentication authentication() {
        return declared;
      }
    };
  }

  @BeforeEach
  void createAuthority() {
    authority = TestAuthority.in(directory.resolve("keys"));
  }

  private Map<String, String> keys() {
    return Map.of("synod.node", "n1", "synod.members", "n1@" + address, "synod.log.readers", "bob",
        "synod.data", "" + directory.resolve("data"), "synod.keys", "" + authority.node("n1"));
  }

  private NodeBuilder node(Plugin transport) {
    NodeBuilder builder = Synod.node().stateMachine(new ListMachine()).plugin(transport);
    keys().forEach(builder::set);
    return builder;
  }

  private static String tls(Node node) {
    return node.membership().status().toCompletableFuture().join().memberStatuses().get(0).setup()
        .orElseThrow().tls();
  }

  private Outcome submit(SynodClientBuilder builder) {
    try (SynodClient client = builder.node(address).build()) {
      return client.submit(new byte[0]).toCompletableFuture().join();
    }
  }

  @ParameterizedTest
  @CsvSource({"NONE, false", "NONE, true", "TLS, false"})
  void aTransportThatIgnoresTheKeysGetsNoClients(Authentication declared, boolean asks)
      throws Exception {
    try (Node node = node(plain(declared, asks)).start()) {
      assertThat(answer(session(authority.user(Role.WRITE, "alice")), COMMAND)).isEqualTo("closed");
      assertThat(tls(node)).isEqualTo("off");
      await().untilAsserted(() -> assertThat(node.status().toCompletableFuture().join().warning())
          .get().asString().contains("synod.keys demands TLS", "synod.transport.secured = own"));
    }
  }

  @Test
  void aHostRefusesItsClientsUntilTheKeyNamesIt() throws Exception {
    HostBuilder builder =
        Synod.host().machines(group -> new ListMachine()).plugin(plain(Authentication.NONE, false));
    keys().forEach(builder::set);
    try (Host host = builder.start()) {
      host.create(GroupSpec.named("g").copies(1)).toCompletableFuture().join();
      assertThat(answer(Optional.empty(), COMMAND)).isEqualTo("closed");
    }
    try (Host host = builder.set("synod.transport.secured", "own").start()) {
      assertThat(answer(Optional.empty(), new ClientMessage.Ping(0))).as("%s", host)
          .isNotEqualTo("closed");
    }
  }

  @Test
  void theOtherTransportOfASwapDoesNotVouchForIt() throws Exception {
    Map<String, String> keys = new TreeMap<>(keys());
    keys.put("synod.transport.second", "own");
    List<Plugin> all = new ArrayList<>(InstalledPlugins.find(getClass().getClassLoader()).usable());
    all.add(plain(Authentication.NONE, false));
    NodeConfig swap = NodeConfig.resolve(Catalog.of(all, List.of()), ConfigurationInputs.of(keys));
    try (Node node = Synod.node().stateMachine(new ListMachine()).configuration(swap).start()) {
      assertThat(answer(Optional.empty(), COMMAND)).isEqualTo("closed");
      assertThat(tls(node)).isEqualTo("off");
    }
  }

  @Test
  void aClientRefusesATransportThatIgnoresItsKeys() {
    Settings alice = TlsPlugin.with(Settings.DEFAULTS, authority.user(Role.WRITE, "alice"));
    assertThatThrownBy(() ->
        SecuredTransports.client(plain(Authentication.NONE, false), "c", KryoCodec::new, alice))
        .hasMessageContaining("demands TLS");
  }

  @Test
  void theStatusShowsATransportThatIsSecuredByOtherMeans() throws Exception {
    try (Node node = node(plain(Authentication.NONE, false)).set("synod.transport.secured", "own")
        .set("synod.transport.second", "netty").start()) {
      assertThat(submit(SynodClient.builder("synod"))).isInstanceOf(Outcome.Applied.class);
      assertThat(tls(node)).isEqualTo("external");
    }
  }

  @Test
  void aTransportWithinTheProcessNeedsNoTlsAndShowsNone() throws Exception {
    try (Node node = node(Synod.catalog().options(Slot.TRANSPORT).get("local")).start()) {
      assertThat(submit(SynodClient.builder("synod").transport("local")))
          .isInstanceOf(Outcome.Applied.class);
      assertThat(tls(node)).isEqualTo("off");
    }
  }

  @Test
  void anOlderDecoratorOfNettyKeepsItsTls() throws Exception {
    try (Node node = node(new Own()).start()) {
      assertThat(submit(SynodClient.builder("synod").keys(authority.user(Role.WRITE, "alice"))))
          .isInstanceOf(Outcome.Applied.class);
      assertThat(tls(node)).isEqualTo("on");
    }
  }

  @Test
  void rolesAreEnforcedAboveTheTransport() throws Exception {
    try (Node node = node(plain(Authentication.TLS, true)).start()) {
      assertThat(tls(node)).isEqualTo("on");
      assertThat(answer(Optional.empty(), COMMAND)).isEqualTo("closed");
      assertThat(answer(session(authority.node("n9")), COMMAND)).isEqualTo("closed");
      assertThat(answer(session(authority.user(Role.READ, "bob")), COMMAND))
          .contains("allows no commands");
      Optional<SSLSession> alice = session(authority.user(Role.WRITE, "alice"));
      assertThat(answer(alice, new ClientMessage.ReadLog(1, Position.START, 1)))
          .contains("may not read the log");
      assertThat(answer(alice, new ClientMessage.Ping(0))).contains("Pong");
    }
  }

  private String answer(Optional<SSLSession> session, ClientMessage request) throws Exception {
    CompletableFuture<Object> first = new CompletableFuture<>();
    Link link = new Link(session, first::complete, () -> first.complete("closed"));
    gate.onClientMessage(link, request);
    return first.get(TransportNode.TIMEOUT_SECONDS, TimeUnit.SECONDS).toString();
  }

  private Optional<SSLSession> session(Path keys) throws Exception {
    Certificate[] chain = {CertificateFactory.getInstance("X.509").generateCertificate(
        new ByteArrayInputStream(Files.readAllBytes(keys.resolve("tls.crt"))))};
    return Optional.of((SSLSession) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {SSLSession.class}, (proxy, method, arguments) -> switch (method.getName()) {
          case "hashCode" -> 0;
          case "equals" -> false;
          default -> chain;
        }));
  }
}
