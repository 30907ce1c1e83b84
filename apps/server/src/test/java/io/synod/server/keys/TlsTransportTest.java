package io.synod.server.keys;

import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.testkit.contracts.FramedTransportContract;
import io.synod.testkit.contracts.TransportNode;
import io.synod.transport.netty.NettySettings;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Over TLS, the transport has the same properties as without it. */
@Tag("slow")
class TlsTransportTest extends FramedTransportContract {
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

  @Override
  protected Settings settings() {
    // Warnings come after ten of these pauses.
    return Settings.DEFAULTS.with(NettySettings.RECONNECT_MAX, Duration.ofMillis(100));
  }

  @Override
  protected Settings smallQueue(int messages, int bytes) {
    return Settings.DEFAULTS.with(NettySettings.PEER_QUEUE, (long) messages * bytes);
  }

  @Override
  protected Settings maxFrame(int bytes) {
    return Settings.DEFAULTS.with(NettySettings.MAX_FRAME, (long) bytes);
  }

  @Override
  protected TransportNode reportsTooLarge(TransportNode sender, TransportNode receiver) {
    return sender;
  }

  @Test
  void aCallToAWrongAddressLeavesTheConnectionToTheNodeThere() throws Exception {
    assertThatStrayCallsCutNoConnection();
  }
}
