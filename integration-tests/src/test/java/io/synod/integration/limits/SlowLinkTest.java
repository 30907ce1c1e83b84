package io.synod.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.storage.disk.DiskServer;
import io.synod.testkit.cluster.TcpProxy;
import io.synod.testkit.servers.EtcdServer;
import io.synod.testkit.servers.PostgresServer;
import io.synod.testkit.servers.S3Server;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A step works if its bytes need longer than the time-out, as long as they move. */
@Tag("slow")
class SlowLinkTest {
  private static final int BYTES_PER_SECOND = 125_000;
  private static final Value LARGE = Value.of(new byte[500_000]);
  private static final Ballot BALLOT = new Ballot(1, NodeId.of("n1"), 0);
  private static final String TIMEOUT = "3s";

  @TempDir
  private Path directory;

  @Test
  void aBucket() throws Exception {
    S3Server.login();
    try (S3Server server = new S3Server(0);
        TcpProxy link = new TcpProxy(URI.create(server.endpoint()).getPort())) {
      writeAndRead("s3://orders/slow", link, true,
          Map.of("synod.s3.endpoint", url(link), "synod.s3.region", "us-east-1"));
    }
  }

  @Test
  void etcd() throws Exception {
    assumeTrue(EtcdServer.installed("etcd"), "there is no etcd on the PATH");
    try (EtcdServer server = EtcdServer.start();
        TcpProxy link = new TcpProxy(URI.create(server.endpoint()).getPort())) {
      writeAndRead("etcd://slow", link, true, Map.of("synod.etcd.endpoints", url(link)));
    }
  }

  @Test
  void aDiskServer() throws Exception {
    try (DiskServer server =
            DiskServer.start(directory, new PeerAddress("127.0.0.1", 0), Optional.empty());
        TcpProxy link = new TcpProxy(server.port())) {
      writeAndRead("disk://127.0.0.1:" + link.port() + "/slow", link, true, Map.of());
    }
  }

  @Test
  void aDatabase() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = PostgresServer.start()) {
      int port = URI.create(server.url().substring("jdbc:".length())).getPort();
      try (TcpProxy link = new TcpProxy(port)) {
        writeAndRead(server.url().replace(":" + port, ":" + link.port()), link, false, Map.of());
      }
    }
  }

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aServerOfH2UntilItsLinkStandsStill() throws Exception {
    Server server = Server.createTcpServer(
        "-tcpPort", "0", "-tcpDaemon", "-ifNotExists", "-baseDir", directory.toString()).start();
    try (TcpProxy link = new TcpProxy(server.getPort())) {
      URI address = URI.create("jdbc:h2:tcp://127.0.0.1:" + link.port() + "/slow");
      writeAndRead(address.toString(), link, true, Map.of());
      link.throttle(0);
      try (PassiveAcceptorStore store = open(address, "n1", TIMEOUT, Map.of())) {
        link.throttle(1);
        assertThatThrownBy(store::own).isInstanceOf(StorageException.class)
            .hasMessageContaining("synod.jdbc.timeout");
      }
    } finally {
      server.stop();
    }
  }

  private static String url(TcpProxy link) {
    return "http://127.0.0.1:" + link.port();
  }

  private void writeAndRead(String place, TcpProxy link, boolean readsSlowly,
      Map<String, String> keys) throws Exception {
    URI address = URI.create(place);
    open(address, "n1", "1m", keys).close(); // loads the classes
    try (PassiveAcceptorStore writer = open(address, "n1", TIMEOUT, keys);
        PassiveAcceptorStore reader = open(address, "n2", TIMEOUT, keys)) {
      link.throttle(BYTES_PER_SECOND);
      writer.writeThenRead(new BlockUpdate(BALLOT,
          List.of(new DurableRecord.Voted(BALLOT, InstanceId.FIRST, List.of(LARGE))),
          Optional.empty()));
      link.throttle(readsSlowly ? BYTES_PER_SECOND : 0);
      assertThat(reader.writeThenRead(
          new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.of(InstanceId.FIRST))).votes())
          .containsExactly(new Vote(InstanceId.FIRST, BALLOT, LARGE));
    }
  }

  private PassiveAcceptorStore open(
      URI address, String process, String timeout, Map<String, String> more) throws Exception {
    Map<String, String> keys = new TreeMap<>(more);
    keys.putAll(Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:7371",
        "synod.data", directory.toString(), "synod." + address.getScheme() + ".timeout", timeout));
    NodeConfig config = NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(keys));
    return ((Plugins.Passive) config.passives().get(address.getScheme())).open(address,
        new Plugins.PassiveClient("c", NodeId.of(process), NodeId.of("w"), new Incarnation(1)),
        new KryoCodec(), config.settings());
  }
}
