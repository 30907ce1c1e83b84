package io.synod.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.ConditionalStoreContract;
import io.synod.testkit.servers.EtcdServer;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys in a real etcd. */
@Tag("slow")
class EtcdStoreTest extends ConditionalStoreContract {
  private static final String CLOSED = "http://127.0.0.1:" + FreePorts.one();
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static EtcdServer server;

  private final URI address = URI.create("etcd://orders/store" + TESTS.incrementAndGet());

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(EtcdServer.installed("etcd"), "there is no etcd on the PATH");
    server = EtcdServer.start();
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  /** The first endpoint does not answer, so that clients must ask the next one. */
  static Settings settings(EtcdServer server) {
    return Settings.DEFAULTS.with(EtcdPlugin.ENDPOINTS, CLOSED + ", " + server.endpoint())
        .with(EtcdPlugin.TIMEOUT, Duration.ofMinutes(1));
  }

  @Override
  protected ConditionalStore open() {
    return new EtcdStore(address, settings(server));
  }

  @Test
  void theLargestValueIsAccepted() throws Exception {
    try (ConditionalStore store = open()) {
      assertThat(store.create("value", new byte[(int) store.maxBytes()])).isPresent();
      assertThat(store.read("value").orElseThrow().bytes()).hasSize((int) store.maxBytes());
    }
  }

  @Test
  void aWrongPasswordIsAnErrorThatDoesNotRepeatIt() throws Exception {
    try (ConditionalStore store = new EtcdStore(address, settings(server)
        .with(EtcdPlugin.USER, "somebody").with(EtcdPlugin.PASSWORD, "secret"))) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("authentication is not enabled").hasMessageNotContaining("secret");
    }
  }
}
