package io.synod.server.keys;

import io.synod.api.plugin.Plugins;
import io.synod.testkit.contracts.ClientTransportContract;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Over TLS, clients and nodes communicate as without it. */
@Tag("slow")
class TlsClientTransportTest extends ClientTransportContract {
  @TempDir
  private static Path keys;
  private static Plugins.TransportPlugin plugin;

  @BeforeAll
  static void certificates() {
    plugin = new TlsPlugin(keys);
  }

  @Override
  protected Plugins.TransportPlugin plugin() {
    return plugin;
  }
}
