package io.synod.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Vote;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.PassiveAcceptorStoreContract;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DiskServerTest extends PassiveAcceptorStoreContract {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  @TempDir
  Path directory;

  private final PeerAddress listen = new PeerAddress(FreePorts.HOST, FreePorts.one());
  private DiskServer server;

  @BeforeEach
  void start() throws IOException {
    server = DiskServer.start(directory, listen, Optional.empty());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void restart() throws IOException {
    server.close();
    start();
  }

  @Override
  protected Plugins.Passive plugin() {
    return new DiskPlugin();
  }

  @Override
  protected Settings settings() {
    return NoTimeout.SETTINGS;
  }

  @Override
  protected URI address() {
    return URI.create("disk://127.0.0.1:" + server.port() + "/first");
  }

  @Test
  void aRestartedServerHasAllAcknowledgedRecords() throws Exception {
    PassiveAcceptorStore one = open(N1);
    write(one, voted(ballot(3, N1), 1, "a", "b"));
    restart();
    assertThatThrownBy(() -> write(one, voted(ballot(3, N1), 3, "c")))
        .isInstanceOf(StorageException.class).hasMessageContaining(address().toString());
    one.close();
    PassiveAcceptorStore again = open(N1);
    assertThat(again.own()).containsExactly(voted(ballot(3, N1), 1, "a", "b"));
    assertThat(look(open(N2)).votes()).extracting(Vote::instance)
        .containsExactly(InstanceId.FIRST, InstanceId.of(2));
  }

  @Test
  void aSecondProcessWithTheSameNameIsRefusedWhileTheFirstIsConnected() throws Exception {
    PassiveAcceptorStore first = open(N1);
    assertThatThrownBy(() -> open(N1)).isInstanceOf(StorageException.class)
        .hasMessageContaining("in use").hasMessageContaining(address().toString());
    open(N2);
    assertThat(look(first).votes()).as("undisturbed").isEmpty();
    first.close();
    open(N1);
  }

  @Test
  void severalProcessesCanOpenANewDiskAtTheSameMoment() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      for (int disk = 0; disk < 40; disk++) {
        URI address = URI.create("disk://127.0.0.1:" + server.port() + "/new" + disk);
        List<Callable<PassiveAcceptorStore>> opened = new ArrayList<>();
        for (int process = 1; process <= 4; process++) {
          NodeId self = NodeId.of("n" + process);
          opened.add(() -> plugin().open(address,
              new Plugins.PassiveClient("c", self, NodeId.of("d1"), new Incarnation(1)),
              new KryoCodec(), settings()));
        }
        for (Future<PassiveAcceptorStore> store : threads.invokeAll(opened)) {
          store.get().close();
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void aStepOfManyMegabytesIsWritten() throws Exception {
    String large = "x".repeat(3 << 20);
    PassiveAcceptorStore one = open(N1);
    write(one, voted(ballot(3, N1), 1, large, "b", large, "d"));
    write(one, voted(ballot(3, N1), 5, "e"));
    List<Vote> votes = look(open(N2)).votes();
    assertThat(votes).hasSize(5);
    assertThat(votes.get(2).value()).isEqualTo(value(large));
    one.close();
    assertThat(open(N1).own()).hasSize(2);
  }

  @Test
  void aServerWithoutItsDirectoryDoesNotStart() {
    assertThatThrownBy(() -> DiskServer.start(
        directory.resolve("gone"), new PeerAddress("127.0.0.1", 0), Optional.empty()))
        .isInstanceOf(StorageException.class).hasMessageContaining("gone");
    assertThat(directory.resolve("gone")).doesNotExist();
  }

  @Test
  void anUnreachableAddressIsNamed() throws Exception {
    server.close();
    assertThatThrownBy(() -> open(N1)).isInstanceOf(StorageException.class)
        .hasMessageContaining(address().toString());
    assertThat(directory).isEmptyDirectory();
  }
}
