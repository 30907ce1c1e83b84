package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.message.ClientMessage;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.TlsManagers;
import io.synod.testkit.cluster.FreePorts;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS with the key and trust managers of an application. */
@Tag("slow")
class ApplicationTlsTest {
  private static final String PASSWORD = "secret";

  @TempDir private static Path stores;
  private static KeyStore all;
  private final String address = FreePorts.HOST + ":" + FreePorts.one();
  @TempDir private Path data;

  @BeforeAll
  static void issue() throws Exception {
    Path file = stores.resolve("all.p12");
    store(file, "alice", "synod:write:alice", 90);
    store(file, "n1", "synod:node:n1", 90);
    all = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  /** A PKCS12 file with a certificate that is its own authority. */
  private static Path store(Path file, String alias, String uri, int days) throws Exception {
    assertThat(new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-J-XX:TieredStopAtLevel=1", "-keyalg", "EC", "-keystore", file.toString(), "-storepass",
        PASSWORD, "-alias", alias, "-dname", "CN=" + alias, "-ext", "san=uri:" + uri,
        "-validity", Integer.toString(days)).start().waitFor()).isZero();
    return file;
  }

  private static KeyStore only(String... aliases) throws Exception {
    KeyStore some = KeyStore.getInstance("PKCS12");
    some.load(null, null);
    var protection = new KeyStore.PasswordProtection(PASSWORD.toCharArray());
    for (String alias : aliases) {
      some.setEntry(alias, all.getEntry(alias, protection), protection);
    }
    return some;
  }

  private static KeyManager[] keys(KeyStore store) throws Exception {
    KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
    factory.init(store, PASSWORD.toCharArray());
    return factory.getKeyManagers();
  }

  private static TrustManager[] trust(KeyStore store) throws Exception {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return factory.getTrustManagers();
  }

  private Map<String, String> settings() {
    return Map.of("synod.node", "n1", "synod.members", "n1@" + address, "synod.data", "" + data);
  }

  private NodeBuilder node() {
    NodeBuilder builder = Synod.node().stateMachine(new Counter());
    settings().forEach(builder::set);
    return builder;
  }

  private SynodClient alice() throws Exception {
    return SynodClient.builder("synod").node(address).tls(keys(only("alice")), trust(all)).build();
  }

  private static Outcome submit(SynodClient client) {
    return client.submit(new byte[0]).toCompletableFuture().join();
  }

  @Test
  void aNodeTakesItsOwnOfSeveralCertificates() throws Exception {
    try (Node node = node().tls(keys(all), trust(all)).start(); SynodClient client = alice()) {
      assertThat(submit(client)).isInstanceOf(Outcome.Applied.class);
      assertThat(node.resources().certificateEnd()).isPresent();
    }
  }

  @Test
  void aHostServesItsGroupsWithThem() throws Exception {
    HostBuilder builder = Synod.host().machines(group -> new Counter()).tls(keys(all), trust(all));
    settings().forEach(builder::set);
    try (Host host = builder.start(); SynodClient client = alice()) {
      host.create(GroupSpec.named("g").copies(1)).toCompletableFuture().join();
      assertThat(submit(client.group("g"))).isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void theTrustManagerKeepsOthersOutAlsoWithAResolvedConfiguration() throws Exception {
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(settings()));
    Settings ofAlice = TlsManagers.of(keys(only("alice")), trust(all)).addedTo(Settings.DEFAULTS);
    try (Node node = node().configuration(config).tls(keys(all), trust(only("n1"))).start()) {
      assertThat(node.resources().certificateEnd()).isPresent();
      for (Settings stranger : List.of(ofAlice, Settings.DEFAULTS)) {
        try (ClientTransport client = ClientTransports.open("netty", "synod", stranger)) {
          assertThatThrownBy(client.connect(PeerAddress.parse(address), new Deaf())
              .toCompletableFuture()::join).isInstanceOf(CompletionException.class);
        }
      }
    }
  }

  private static final class Deaf implements ClientTransport.Listener {
    @Override
    public void onMessage(ClientMessage message) {}

    @Override
    public void onClosed() {}
  }

  @Test
  void managersThatCannotServeStopTheStart() {
    assertThatThrownBy(() -> node().tls(keys(only("alice")), trust(all)).start())
        .hasMessageContaining("has no name synod:node:n1");
    assertThatThrownBy(() -> node().tls(keys(only()), trust(all)).start())
        .hasMessageContaining("has no private key");
    assertThatThrownBy(() -> node().tls(keys(all), trust(all)).set("synod.keys", "keys").start())
        .hasMessageContaining("remove one of them");
    assertThatThrownBy(() -> node().tls(keys(all), null)).hasMessageContaining("X509TrustManager");
  }
}
