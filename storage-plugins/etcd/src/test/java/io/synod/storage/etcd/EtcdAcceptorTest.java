package io.synod.storage.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.testkit.contracts.PassiveAcceptorStoreContract;
import io.synod.testkit.servers.EtcdServer;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** An acceptor in a real etcd. */
@Tag("slow")
class EtcdAcceptorTest extends PassiveAcceptorStoreContract {
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static EtcdServer server;

  private final URI address = URI.create("etcd://orders/acceptor" + TESTS.incrementAndGet());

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

  @Override
  protected Plugins.Passive plugin() {
    return new EtcdPlugin();
  }

  @Override
  protected URI address() {
    return address;
  }

  @Override
  protected Settings settings() {
    return EtcdStoreTest.settings(server);
  }

  @Override
  protected int rounds() {
    return 20;
  }
}
