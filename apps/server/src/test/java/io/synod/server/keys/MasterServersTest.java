package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.keys.UsersFile;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.master.MasterValues;
import io.synod.runtime.master.MasterKey;
import io.synod.runtime.master.MasterServers;
import io.synod.security.Account;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import io.synod.server.FakeNode;
import io.synod.server.ServerSettings;
import io.synod.server.resp.RespServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node reaches its master. The test is in this module because it needs a Redis port. */
class MasterServersTest {
  private static final MasterKey KEY = new MasterKey("k");
  private static final MasterValues ONE = new MasterValues(new byte[] {1}, new byte[] {2});
  private static final String SECRET = "seven-herons";

  @TempDir
  private Path directory;
  private final FakeNode node = new FakeNode();
  private RespServer master;

  @AfterEach
  void stop() {
    if (master != null) {
      master.close();
    }
    node.close();
  }

  /** Returns the settings of a node that knows only the address. */
  private Settings start(Settings settings) throws IOException {
    master = new RespServer(node, settings);
    return at(master.start(new PeerAddress("127.0.0.1", 0)));
  }

  private static Settings at(int port) {
    return Settings.DEFAULTS.with(MasterSettings.SERVERS, "127.0.0.1:" + port);
  }

  private Settings startWithTls(TestAuthority authority) throws IOException {
    Path users = directory.resolve("users");
    UsersFile.put(users, "bob", Account.of(Role.WRITE, SECRET));
    return start(Settings.DEFAULTS.with(SecuritySettings.KEYS, authority.node("m1").toString())
        .with(ServerSettings.USERS, users.toString()));
  }

  /** Why a test write fails; empty if it succeeds. A busy machine gets several tries. */
  private static String failure(Settings settings) {
    try (MasterServers servers = new MasterServers(settings)) {
      int tries = 0;
      do {
        servers.call(link -> {
          KEY.testWrite(link);
          return true;
        });
      } while (++tries < 5 && servers.failure().orElse("").contains("in time"));
      return servers.failure().orElse("");
    }
  }

  @Test
  void stateAndOwnerChangeOnlyIfBothAreAsExpected() throws IOException {
    Settings settings = start(Settings.DEFAULTS);
    assertThat(failure(settings)).isEmpty();
    MasterValues next = new MasterValues(new byte[] {3}, new byte[] {4});
    MasterValues otherOwner = new MasterValues(ONE.state(), new byte[] {9});
    try (MasterServers servers = new MasterServers(settings)) {
      assertThat(servers.call(link -> KEY.exchange(link, MasterValues.NONE, ONE))).contains(ONE);
      assertThat(servers.call(link -> KEY.exchange(link, MasterValues.NONE, next))).contains(ONE);
      assertThat(servers.call(link -> KEY.exchange(link, otherOwner, next))).contains(ONE);
      assertThat(servers.call(link -> KEY.exchange(link, ONE, next))).contains(next);
      assertThat(servers.call(link -> KEY.swap(link, next.state(), ONE.state())))
          .contains(ONE.state());
      assertThat(servers.call(KEY::read)).contains(new MasterValues(ONE.state(), next.owner()));
    }
  }

  @Test
  void oneRequestGoesOnToTheNextServerIfOneIsDown() throws IOException {
    String down = start(Settings.DEFAULTS).get(MasterSettings.SERVERS);
    RespServer first = master;
    String up = start(Settings.DEFAULTS).get(MasterSettings.SERVERS);
    first.close();
    try (MasterServers servers =
        new MasterServers(Settings.DEFAULTS.with(MasterSettings.SERVERS, down + "," + up))) {
      assertThat(servers.callAny(KEY::read)).contains(MasterValues.NONE);
    }
  }

  @Test
  void aPasswordIsSentAndItsRefusalIsQuoted() throws IOException {
    Settings settings = start(Settings.DEFAULTS.with(ServerSettings.RESP_PASSWORD, SECRET));
    assertThat(failure(settings.with(MasterSettings.PASSWORD, SECRET))).isEmpty();
    assertThat(failure(settings)).contains("NOAUTH", "synod.master.password");
    assertThat(failure(settings.with(MasterSettings.PASSWORD, "guess"))).contains("WRONGPASS");
  }

  @Test
  void withTlsANodeLogsInByCertificateOrByPassword() throws IOException {
    TestAuthority authority = TestAuthority.in(directory);
    Settings settings = startWithTls(authority);
    assertThat(failure(
        settings.with(MasterSettings.KEYS, authority.user(Role.WRITE, "carol").toString())))
        .isEmpty();
    Path trust = Files.createDirectory(directory.resolve("trust"));
    Files.copy(directory.resolve("ca.crt"), trust.resolve("ca.crt"));
    assertThat(failure(settings.with(MasterSettings.KEYS, trust.toString())
        .with(MasterSettings.USER, "bob").with(MasterSettings.PASSWORD, SECRET))).isEmpty();
    assertThat(failure(
        settings.with(MasterSettings.KEYS, authority.user(Role.READ, "dave").toString())))
        .contains("NOPERM");
    assertThat(failure(settings)).contains("synod.master.keys");
  }

  @Test
  void aMasterOfAnotherAuthorityIsRefused() throws IOException {
    Settings settings = startWithTls(TestAuthority.in(directory));
    Path other = directory.resolve("other");
    TestAuthority.in(other);
    assertThat(failure(settings.with(MasterSettings.KEYS, other.toString())))
        .contains("TLS has failed");
  }

  @Test
  void anErrorShowsNeitherThePasswordNorControlCharacters() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
        try (Socket caller = server.accept()) {
          caller.getOutputStream().write(("-ERR unknown \u001b command AUTH " + SECRET + "\r\n")
              .getBytes(StandardCharsets.US_ASCII));
          assertThat(caller.getInputStream().readAllBytes()).isNotEmpty();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      assertThat(failure(at(server.getLocalPort()).with(MasterSettings.PASSWORD, SECRET)))
          .endsWith("it answers 'ERR unknown ? command AUTH ***'");
      served.join();
    }
  }
}
