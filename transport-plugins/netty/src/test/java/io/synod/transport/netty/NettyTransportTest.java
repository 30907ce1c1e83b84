package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.FramedTransportContract;
import io.synod.testkit.contracts.TransportNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class NettyTransportTest extends FramedTransportContract {
  @Override
  protected Plugins.TransportPlugin plugin() {
    return new NettyTransportPlugin();
  }

  @Override
  protected Settings smallQueue(int messages, int bytes) {
    return Settings.DEFAULTS.with(NettySettings.PEER_QUEUE, (long) messages * bytes);
  }

  @Override
  protected Settings maxFrame(int bytes) {
    return Settings.DEFAULTS.with(NettySettings.MAX_FRAME, (long) bytes);
  }

  /** The handshake contains the limits of the receiver. */
  @Override
  protected TransportNode reportsTooLarge(TransportNode sender, TransportNode receiver) {
    return sender;
  }

  @Override
  protected Settings settings() {
    return Settings.DEFAULTS.with(NettySettings.THREADS, 2)
        .with(NettySettings.RECONNECT_MAX, Duration.ofMillis(100)); // warnings come ten times later
  }

  @Test
  void onlyTheCallerWarnsThatItIsNoMember() throws Exception {
    TransportNode early = node("n4");
    early.knows(n1());
    early.sendsUntilBothSpeak(n1());
    assertThat(n1().says("refuses node n4")).startsWith(TransportNode.INFO);
    assertThat(early.says("n4 is no member")).doesNotStartWith(TransportNode.INFO);
  }

  @Test
  void theThreadsEndWithTheNode() throws Exception {
    n1().knows(NodeId.of("named"), new PeerAddress("localhost", n2().address().port()));
    n1().send(NodeId.of("named"), new ReadIndex(1));
    n1().says("'n2' answers there, not named");
    n1().reaches(n2(), 1);
    assertThat(threadsOf("n1")).isNotEmpty();
    n1().close();
    Awaitility.await().untilAsserted(() -> assertThat(threadsOf("n1")).isEmpty());
  }

  @Test
  void aPeerWhoseConnectionsHaveClosedAndWhosePortRefusesIsDown() throws Exception {
    n1().reaches(n2(), 1);
    n2().reaches(n1(), 1);
    assertThat(n1().down()).isEmpty();
    n2().close();
    Awaitility.await().until(() -> {
      n1().send(n2().id(), new ReadIndex(1));
      return n1().down().contains(n2().id());
    });
  }

  @Test
  void aPeerThatWasNeverReachedIsNotDown() throws Exception {
    n1().knows(NodeId.of("n8"), new PeerAddress("127.0.0.1", FreePorts.one()));
    sendUntilWarned(NodeId.of("n8"));
    assertThat(n1().down()).isEmpty();
  }

  @Test
  void aPeerWhoseOwnConnectionIsOpenIsNotDown() throws Exception {
    PeerAddress address = new PeerAddress("127.0.0.1", FreePorts.one());
    try (TransportNode standIn = node("c", "n2", address, settings())) {
      standIn.knows(n1());
      n1().knows(standIn);
      n1().reaches(standIn, 1);
      n2().reaches(n1(), 1);
    }
    sendUntilWarned(n2().id());
    assertThat(n1().down()).isEmpty();
  }

  @Test
  void bothSidesReportASecondProcessWithOneName() throws Exception {
    n2().reaches(n1(), 1);
    PeerAddress address = new PeerAddress("127.0.0.1", FreePorts.one());
    try (TransportNode second = node("c", "n2", address, settings())) {
      second.knows(n1());
      Awaitility.await().until(() -> {
        second.send(n1().id(), new ReadIndex(1));
        return n1().nameClash(n2().id()).equals(Optional.of(NameClash.PEERS_NAME));
      });
      assertThat(second.nameClash(n1().id())).contains(NameClash.OWN_NAME);
      assertThat(n2().nameClash(n1().id())).isEmpty();
    }
  }

  private void sendUntilWarned(NodeId peer) {
    Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> {
      n1().send(peer, new ReadIndex(1));
      return n1().lines().stream().anyMatch(line -> line.contains("no connection from n1"));
    });
  }

  private static List<String> threadsOf(String node) {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
        .filter(name -> name.matches("synod-net-" + node + "(-.*)?")).toList();
  }

  @Test
  void namesAreLookedUp() throws Exception {
    n1().knows(n2().id(), new PeerAddress("localhost", n2().address().port()));
    n1().reaches(n2(), 1);
  }

  @Test
  void aNameThatDoesNotExistIsReported() throws Exception {
    n1().knows(NodeId.of("n8"), new PeerAddress("no-such-host.invalid", 7000));
    n1().send(NodeId.of("n8"), new ReadIndex(1));
    n1().says("n8", "no-such-host.invalid:7000");
    n1().reaches(n2(), 1);
  }

  @Test
  void anAddressThatIsNotOfThisMachineIsReported() {
    assertThatThrownBy(() -> node("c", "n8", new PeerAddress("192.0.2.1", 7000), settings()))
        .isInstanceOf(TransportException.class).hasMessageContaining("192.0.2.1:7000");
  }

  @Test
  void contradictionsNameTheKeys() {
    Settings settings = Settings.DEFAULTS
        .with(NettySettings.RECONNECT_MIN, Duration.ofSeconds(9))
        .with(NettySettings.IDLE_TIMEOUT, Duration.ofMillis(900));
    assertThat(plugin().validate(Settings.DEFAULTS)).isEmpty();
    assertThat(plugin().validate(settings)).hasSize(2)
        .anyMatch(s -> s.contains("reconnect-max") && s.contains("reconnect-min"))
        .anyMatch(s -> s.contains("idle-timeout") && s.contains("ping-interval"));
  }

  @Test
  void isFoundByTheServiceLoader() {
    assertThat(ServiceLoader.load(Plugin.class)).anyMatch(p -> p.name().equals("netty"));
  }

  @Test
  void aCallToAWrongAddressLeavesTheConnectionToTheNodeThere() throws Exception {
    assertThatStrayCallsCutNoConnection();
  }
}
