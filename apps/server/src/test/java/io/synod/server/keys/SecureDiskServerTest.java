package io.synod.server.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.security.Keys;
import io.synod.storage.disk.DiskPlugin;
import io.synod.storage.disk.DiskServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SecureDiskServerTest {
  @TempDir
  private Path keys;
  @TempDir
  private Path disks;
  private TestAuthority authority;
  private DiskServer server;

  @BeforeEach
  void start() throws IOException {
    authority = TestAuthority.in(keys);
    server = DiskServer.start(disks, new PeerAddress("127.0.0.1", 0),
        Optional.of(Keys.open(authority.node("disk1"))));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private PassiveAcceptorStore open(Settings settings) throws StorageException {
    return new DiskPlugin().open(URI.create("disk://127.0.0.1:" + server.port() + "/d1"),
        new Plugins.PassiveClient("c", NodeId.of("n1"), NodeId.of("d1"), new Incarnation(7)),
        new KryoCodec(), settings);
  }

  @Test
  void aNodeUsesADiskWithItsOwnCertificate() throws Exception {
    try (PassiveAcceptorStore store =
        open(TlsPlugin.with(Settings.DEFAULTS, authority.node("n1")))) {
      assertThat(store.incarnation()).isEqualTo(new Incarnation(7));
    }
  }

  @Test
  void aNodeCannotUseTheNameOfAnother() {
    assertThatThrownBy(() -> open(TlsPlugin.with(Settings.DEFAULTS, authority.node("n2"))))
        .isInstanceOf(StorageException.class).hasMessageContaining("is not that of n1");
  }

  @Test
  void aMixedServerServesNodesWithAndWithoutTls() throws Exception {
    server.close();
    server = DiskServer.startMixed(
        disks, new PeerAddress("127.0.0.1", 0), Keys.open(authority.node("disk1")));

    try (PassiveAcceptorStore plain = open(Settings.DEFAULTS)) {
      assertThat(plain.incarnation()).isEqualTo(new Incarnation(7));
    }
    // Only a connection with TLS gets this answer.
    assertThatThrownBy(() -> open(TlsPlugin.with(Settings.DEFAULTS, authority.node("n2"))))
        .hasMessageContaining("is not that of n1");
  }

  @Test
  void aProcessWithoutACertificateIsRefused() {
    assertThatThrownBy(() -> open(Settings.DEFAULTS)).isInstanceOf(StorageException.class);
  }
}
