package io.synod.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.ConditionalStoreContract;
import io.synod.testkit.servers.EtcdServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real etcd with users. The contract runs with a client certificate that has a common name. */
@Tag("slow")
class EtcdUsersTest extends ConditionalStoreContract {
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static final String PASSWORD = "secret";
  private static final String LOGIN = "{\"name\": \"%s\", \"password\": \"" + PASSWORD + "\"}";
  @TempDir
  private static Path directory;
  private static EtcdServer server;
  private static String secureEndpoint;
  private static SSLContext tls;

  private final URI address = URI.create("etcd://orders/store" + TESTS.incrementAndGet());

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(EtcdServer.installed("etcd"), "there is no etcd on the PATH");
    KeyStore keys = selfSigned();
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), trust.getTrustManagers(), null);
    secureEndpoint = "https://127.0.0.1:" + FreePorts.one();
    server = EtcdServer.startWithTls(secureEndpoint,
        pem("CERTIFICATE", keys.getCertificate("key").getEncoded()),
        pem("PRIVATE KEY", keys.getKey("key", PASSWORD.toCharArray()).getEncoded()));
    for (String user : new String[] {"root", "orders", "stranger"}) {
      administer("", "user/add", LOGIN.formatted(user));
    }
    administer("", "role/add", "{\"name\": \"root\"}");
    administer("", "user/grant", "{\"user\": \"root\", \"role\": \"root\"}");
    administer("", "user/grant", "{\"user\": \"orders\", \"role\": \"root\"}");
    administer("", "enable", "{}");
  }

  private static KeyStore selfSigned() throws Exception {
    Path file = directory.resolve("keys.p12");
    Process keytool = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
        "-alias", "key", "-keyalg", "EC", "-dname", "CN=orders", "-ext", "san=ip:127.0.0.1",
        "-ext", "bc=ca:true", "-keystore", file.toString(), "-storepass", PASSWORD)
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    assertThat(keytool.waitFor()).isZero();
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private static Path pem(String kind, byte[] bytes) throws Exception {
    return Files.writeString(directory.resolve(kind), "-----BEGIN " + kind + "-----\n"
        + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + kind + "-----\n");
  }

  /** Returns the token in the answer, if it has one. */
  private static String administer(String token, String method, String body) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.endpoint() + "/v3/auth/" + method))
            .version(HttpClient.Version.HTTP_1_1).POST(HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    HttpResponse<String> answer =
        HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new ObjectMapper().readTree(answer.body()).path("token").asText();
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  private ConditionalStore open(boolean certificate, String user, String password) {
    return new EtcdStore(address, Settings.DEFAULTS
        .with(EtcdPlugin.ENDPOINTS, certificate ? secureEndpoint : server.endpoint() + "/")
        .with(EtcdPlugin.USER, user).with(EtcdPlugin.PASSWORD, password)
        .with(EtcdPlugin.TIMEOUT, Duration.ofMinutes(1)), HttpClient.newBuilder().sslContext(tls));
  }

  @Override
  protected ConditionalStore open() {
    return open(true, "orders", PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTokenThatHasEndedIsRenewed(boolean certificate) throws Exception {
    try (ConditionalStore store = open(certificate, "orders", PASSWORD)) {
      String version = store.create("value", new byte[1]).orElseThrow();
      // This ends all tokens of the user.
      administer(administer("", "authenticate", LOGIN.formatted("root")), "user/changepw",
          LOGIN.formatted("orders"));
      assertThat(store.replace("value", version, new byte[2])).isPresent();
    }
  }

  @Test
  void withoutAUserTheCommonNameIsTheUser() throws Exception {
    try (ConditionalStore store = open(true, "", "");
        ConditionalStore gateway = open(false, "orders", PASSWORD)) {
      assertThat(store.read("value")).isEmpty();
      String version = store.create("value", new byte[(int) store.maxBytes()]).orElseThrow();
      assertThat(gateway.read("value").orElseThrow().version()).isEqualTo(version);
      assertThat(store.read("value").orElseThrow().bytes()).hasSize((int) store.maxBytes());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusalIsAnErrorAndNotAMissingValue(boolean certificate) {
    try (ConditionalStore wrong = open(certificate, "orders", "guess");
        ConditionalStore stranger = open(certificate, "stranger", PASSWORD)) {
      assertThatThrownBy(() -> wrong.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("password").hasMessageNotContaining("guess");
      assertThatThrownBy(() -> stranger.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("permission");
    }
  }
}
