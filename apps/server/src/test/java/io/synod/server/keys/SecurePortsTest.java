package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.SslOptions;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.admin.http.AdminSettings;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.client.AdminClient;
import io.synod.commands.keys.UsersFile;
import io.synod.security.Account;
import io.synod.security.Keys;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.server.FakeNode;
import io.synod.server.ServerSettings;
import io.synod.server.resp.RespServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** The Redis port and the admin port of a node that other machines can reach. */
@Tag("slow")
class SecurePortsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final PeerAddress EVERYWHERE = new PeerAddress("0.0.0.0", 0);
  private static final String TOKEN = "an-admin-token";

  @TempDir
  private Path directory;
  private final FakeNode node = new FakeNode();
  private TestAuthority authority;
  private Path users;
  private RespServer resp;
  private AdminServer admin;
  private int respPort;
  private int adminPort;

  @BeforeEach
  void start() throws IOException {
    authority = TestAuthority.in(directory);
    users = directory.resolve("users");
    UsersFile.put(users, "alice", Account.of(Role.WRITE, "alice's password"));
    UsersFile.put(users, "bob", Account.of(Role.READ, "bob's password"));
    Settings settings = TlsPlugin.with(Settings.DEFAULTS, authority.node("n1"))
        .with(ServerSettings.USERS, users.toString()).with(AdminSettings.TOKEN, TOKEN);
    resp = new RespServer(node, settings);
    respPort = resp.start(EVERYWHERE);
    admin = new AdminServer(node, new ServerMetrics(), settings);
    adminPort = admin.start(EVERYWHERE);
  }

  @AfterEach
  void stop() {
    resp.close();
    admin.close();
    node.close();
  }

  /** The options that replace the deprecated ones cannot use PEM files. */
  @SuppressWarnings("deprecation") // see above
  private RedisClient redis(SSLContext tls, Consumer<DefaultJedisClientConfig.Builder> login) {
    DefaultJedisClientConfig.Builder config = DefaultJedisClientConfig.builder()
        .protocol(RedisProtocol.RESP3).ssl(true).sslSocketFactory(tls.getSocketFactory());
    login.accept(config);
    return RedisClient.builder().hostAndPort(new HostAndPort("localhost", respPort))
        .clientConfig(config.build()).build();
  }

  private RedisClient redis(String user, String password) {
    return redis(authority.trusting(), config -> config.user(user).password(password));
  }

  @Test
  void aRedisClientLogsInWithAPassword() throws IOException {
    try (RedisClient alice = redis("alice", "alice's password")) {
      assertThat(alice.set("k", "v")).isEqualTo("OK");
    }
    try (RedisClient wrong = redis("alice", "bob's password")) {
      assertThatThrownBy(() -> wrong.get("k")).isInstanceOf(JedisException.class)
          .hasStackTraceContaining("WRONGPASS");
    }
  }

  @Test
  void lettuceLogsInWithAnAddressForTls() {
    try (var lettuce = io.lettuce.core.RedisClient.create(
        "rediss://alice:alice's%20password@localhost:" + respPort)) {
      lettuce.setOptions(ClientOptions.builder().sslOptions(
          SslOptions.builder().trustManager(directory.resolve("ca.crt").toFile()).build()).build());
      assertThat(lettuce.connect().sync().set("k", "v")).isEqualTo("OK");
    }
  }

  @Test
  void aRedisClientLogsInWithACertificate() throws IOException {
    try (RedisClient carol = redis(
        Keys.open(authority.user(Role.WRITE, "carol")).context(), config -> { })) {
      assertThat(carol.set("k", "v")).isEqualTo("OK");
    }
  }

  @Test
  void aReaderCannotChangeData() throws IOException {
    try (RedisClient bob = redis("bob", "bob's password")) {
      assertThat(bob.get("k")).isNull();
      assertThatThrownBy(() -> bob.set("k", "v")).hasMessageContaining("NOPERM");
      CommandArguments once =
          new CommandArguments(() -> "ONCE".getBytes(StandardCharsets.US_ASCII))
              .add("c").add("1").add("SET").add("k").add("v");
      assertThatThrownBy(() -> bob.executeCommand(once)).hasMessageContaining("NOPERM");
      assertThat(bob.get("k")).isNull();
    }
  }

  @Test
  void aChangedAccountAppliesToOpenConnections() throws IOException {
    try (RedisClient alice = redis("alice", "alice's password")) {
      assertThat(alice.set("k", "v")).isEqualTo("OK");
      UsersFile.put(users, "alice", Account.of(Role.READ, "alice's password"));
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() ->
          assertThatThrownBy(() -> alice.set("k", "w")).hasMessageContaining("NOPERM"));
      UsersFile.put(users, "alice", Account.of(Role.READ, "another password"));
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() ->
          assertThatThrownBy(() -> alice.get("k")).hasMessageContaining("NOAUTH"));
    }
    try (RedisClient bob = redis("bob", "bob's password")) {
      assertThat(bob.get("k")).isNotNull();
      Files.writeString(users, "");
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() ->
          assertThatThrownBy(() -> bob.get("k")).hasMessageContaining("NOAUTH"));
    }
  }

  @Test
  void theAdminPortAsksForAnAdministrator() {
    AdminClient reader = AdminClient.of("localhost:" + adminPort, authority.user(Role.READ, "r"));
    assertThat(reader.get("/status", TIMEOUT).path("node").asText()).isEqualTo("n1");
    assertThatThrownBy(() -> reader.post("/snapshot", TIMEOUT)).hasMessageContaining("role admin");
    AdminClient boss = AdminClient.of("localhost:" + adminPort, authority.user(Role.ADMIN, "a"));
    assertThat(boss.post("/snapshot", TIMEOUT).path("bytes").asLong()).isPositive();
  }

  @Test
  void theCertificateOfANodeCountsWhileItIsAMember() throws IOException {
    Path n2 = authority.node("n2");
    AdminClient client = AdminClient.of("localhost:" + adminPort, n2);
    assertThatThrownBy(() -> client.get("/status", TIMEOUT)).hasMessageContaining("not a member");
    Member n1 = Member.initial("n1", "127.0.0.1:7371");
    node.members(n1, Member.initial("n2", "127.0.0.1:7372"));
    Awaitility.await().atMost(TIMEOUT).ignoreExceptions()
        .until(() -> client.post("/snapshot", TIMEOUT).has("bytes"));
    try (RedisClient open = redis(Keys.open(n2).context(), config -> { })) {
      Awaitility.await().atMost(TIMEOUT).ignoreExceptions()
          .until(() -> open.set("k", "v").equals("OK"));
      node.members(n1, new Member(NodeId.of("n2"), Incarnation.FIRST_STORE,
          URI.create("disk://127.0.0.1:7372/d"), io.synod.api.model.Role.PASSIVE));
      Awaitility.await().atMost(TIMEOUT).untilAsserted(() ->
          assertThatThrownBy(() -> open.get("k")).hasMessageContaining("NOAUTH"));
    }
  }

  @Test
  void eventsEndWithTheAccountOfTheirUser() throws Exception {
    HttpResponse<InputStream> events = HttpClient.newBuilder()
        .sslContext(Keys.open(authority.user(Role.READ, "bob")).context()).build()
        .send(HttpRequest.newBuilder(URI.create("https://localhost:" + adminPort + "/events"))
            .build(), HttpResponse.BodyHandlers.ofInputStream());
    assertThat(events.statusCode()).isEqualTo(200);
    Files.writeString(users, "");
    try (InputStream body = events.body()) {
      Awaitility.await().atMost(TIMEOUT).until(() -> body.readAllBytes().length > 0);
    }
  }

  @Test
  void usersOrATokenAlsoProtectAnAdminPortOnLoopback() throws Exception {
    Settings tls = TlsPlugin.with(Settings.DEFAULTS, authority.node("n2"));
    assertThat(statusOnLoopback(tls)).isEqualTo(200);
    assertThat(statusOnLoopback(tls.with(ServerSettings.USERS, users.toString()))).isEqualTo(401);
    assertThat(statusOnLoopback(tls.with(AdminSettings.TOKEN, TOKEN))).isEqualTo(401);
  }

  @Test
  void portsServeConnectionsWithoutTlsOnlyWhileTheyAreMixed() throws Exception {
    assertThatThrownBy(this::plainPing).isInstanceOf(JedisConnectionException.class);
    assertThatThrownBy(() -> AdminClient.of("127.0.0.1:" + adminPort).get("/live", TIMEOUT))
        .hasMessageContaining("add --keys");
    Settings mixed = TlsPlugin.with(Settings.DEFAULTS, authority.node("n2"))
        .with(SecuritySettings.SECURITY, "mixed").with(ServerSettings.USERS, users.toString());
    resp.close();
    resp = new RespServer(node, mixed);
    respPort = resp.start(new PeerAddress("127.0.0.1", 0));

    assertThatThrownBy(this::plainPing).as("passwords still count").hasMessageContaining("NOAUTH");
    try (RedisClient carol = redis(
        Keys.open(authority.user(Role.WRITE, "carol")).context(), config -> { })) {
      assertThat(carol.set("k", "v")).isEqualTo("OK");
    }
    assertThat(statusOnLoopback(mixed)).as("as if all had TLS").isEqualTo(401);
    assertThat(AdminClient.of("127.0.0.1:" + adminPort).get("/status", TIMEOUT).path("node")
        .asText()).as("as if none had").isEqualTo("n1");
  }

  private void plainPing() {
    try (Jedis plain = new Jedis("127.0.0.1", respPort)) {
      plain.ping();
    }
  }

  private int statusOnLoopback(Settings settings) throws Exception {
    admin.close();
    admin = new AdminServer(node, new ServerMetrics(), settings);
    adminPort = admin.start(new PeerAddress("127.0.0.1", 0));
    return status(HttpClient.newBuilder().sslContext(authority.trusting()).build(), "/status", "");
  }

  @Test
  void theAdminPortRequiresATokenOrAPasswordExceptForProbes() throws Exception {
    HttpClient anybody = HttpClient.newBuilder().sslContext(authority.trusting()).build();
    assertThat(status(anybody, "/status", "")).isEqualTo(401);
    assertThat(status(anybody, "/status", "Bearer wrong")).isEqualTo(401);
    assertThat(status(anybody, "/status", "Bearer " + TOKEN)).isEqualTo(200);
    assertThat(status(anybody, "/status", basic("anybody:" + TOKEN))).isEqualTo(200);
    assertThat(status(anybody, "/status", basic("bob:bob's password"))).isEqualTo(200);
    assertThat(status(anybody, "/status", basic("bob:alice's password"))).isEqualTo(401);
    assertThat(status(anybody, "/live", "")).isEqualTo(200);
    assertThat(status(anybody, "/ready", "")).isEqualTo(200);
  }

  @Test
  void aReplacedAuthorityInvalidatesTlsSessions() throws IOException {
    AdminClient client = AdminClient.of("localhost:" + adminPort, authority.user(Role.ADMIN, "a"));
    assertThat(client.get("/status", TIMEOUT).path("node").asText()).isEqualTo("n1");
    Path other = TestAuthority.in(directory.resolve("other")).node("n1");
    for (String file : new String[] {"ca.crt", "tls.key", "tls.crt"}) {
      Files.write(directory.resolve("n1").resolve(file), Files.readAllBytes(other.resolve(file)));
    }
    assertThatThrownBy(() -> client.get("/status", TIMEOUT)).hasMessageContaining("no answer");
  }

  private static String basic(String user) {
    return "Basic "
        + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
  }

  private int status(HttpClient client, String path, String authorization) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("https://localhost:" + adminPort + path));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
