package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.effect.EventLog;
import io.synod.api.message.HostMessage;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.host.directory.Entries;
import io.synod.host.directory.HostEntry;
import io.synod.testkit.fake.LayerHarness;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPeersTest {
  /** An emptied founder that knew no cluster would get a vote for a replica that it then erases. */
  @ParameterizedTest
  @CsvSource({"0, -1, false", "0, 0, false", "0, 1, true", "7, -1, true"})
  void aClusterIsKnownAsSoonAsAPeerOrItsMasterHasADirectory(
      long origin, long masterVersion, boolean known) {
    LayerHarness time = new LayerHarness();
    Class<HostContext.Environment> type = HostContext.Environment.class;
    Object network = Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> Duration.ZERO);
    HostEntry.Profile profile = new HostEntry.Profile(LayerHarness.N1, 1,
        new PeerAddress("localhost", 1), "zone", 300, new TreeMap<>());
    HostPeers peers = new HostPeers(new HostContext(profile, new TreeMap<>(), null, time, time,
        new SplittableRandom(1), EventLog.NONE, Settings.DEFAULTS, type.cast(network)),
        new Entries(), (to, message) -> {});

    peers.onHeartbeat(LayerHarness.N2,
        new HostMessage.Heartbeat(1, origin, "localhost:2", masterVersion, false, false));

    assertThat(peers.knowsCluster()).isEqualTo(known);
  }
}
