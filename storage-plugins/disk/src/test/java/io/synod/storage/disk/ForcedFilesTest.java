package io.synod.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.files.Disk;
import io.synod.files.ForwardingDisk;
import io.synod.files.UnforcedDisk;
import io.synod.passive.sharedstorage.LockRecord;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@link PowerLossTest} does not reach, after a loss of all that was not forced. */
class ForcedFilesTest {
  private static final PassiveClient USE =
      new PassiveClient("c", NodeId.of("n1"), NodeId.of("d1"), new Incarnation(77));

  private final SimulatedFiles files = new SimulatedFiles();
  private final Path root = files.root();

  @Test
  void theFirstClaimStays() throws IOException {
    SharedIdentity.claim(files, root, USE.process(), new ClusterId(1));
    files.loseAllUnforced();

    assertThat(SharedIdentity.claim(files, root, USE.process(), new ClusterId(2)))
        .isEqualTo(new ClusterId(1));
  }

  @Test
  void aNoteStays() throws IOException {
    NoteFile note = new NoteFile(files, root.resolve("note"));
    note.write(new byte[] {7});
    files.loseAllUnforced();

    assertThat(note.read().orElseThrow()).containsExactly(7);
  }

  @Test
  void aLeaseStays() throws IOException {
    RegisterFile lease = new RegisterFile(files, root.resolve("lease"), 1, leased(root));
    lease.make();
    files.forceAll();
    LockRecord held = new LockRecord(USE.process(), 1, 2, true);
    lease.write(held);
    files.loseAllUnforced();

    assertThat(lease.read()).isEqualTo(held);
  }

  /** Its address names a real directory. */
  @Test
  void allNamesOfANewSharedStorageAreForced(@TempDir Path real) throws IOException {
    List<Path> forced = new ArrayList<>();
    Disk disk = new ForwardingDisk(new UnforcedDisk()) {
      @Override
      public void forceDirectory(Path directory) throws IOException {
        forced.addAll(Disk.list(directory));
      }
    };
    SharedStorageFiles.open(disk, new WriteDeadline(), leased(real), USE, new KryoCodec()).close();

    assertThat(forced).containsAll(Disk.list(real.toRealPath()));
  }

  @Test
  void aNewDiskOfAServerStaysWithItsPromise() throws IOException {
    Ballot ballot = new Ballot(1, USE.process(), 0);
    List<DurableRecord> promise = List.of(new DurableRecord.Promised(ballot));
    try (DiskServer server =
            DiskServer.start(files, root, new PeerAddress("127.0.0.1", 0), Optional.empty());
        PassiveAcceptorStore remote = new DiskPlugin().open(
            URI.create("disk://127.0.0.1:" + server.port() + "/first"), USE, new KryoCodec(),
            NoTimeout.SETTINGS)) {
      remote.writeThenRead(new BlockUpdate(ballot, promise, Optional.empty()));
    }
    files.loseAllUnforced();

    PassiveClient other = new PassiveClient("c", NodeId.of("n2"), USE.member(), new Incarnation(1));
    try (DiskStore store = DiskStore.open(
        DirectoryBlocks.open(files, root.resolve("first"), other), other, new KryoCodec())) {
      BlockUpdate look = new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.empty());
      assertThat(store.writeThenRead(look).promised()).isEqualTo(ballot);
    }
  }

  private static SharedStorageAddress leased(Path place) {
    return new SharedStorageAddress(place.toString(), Duration.ofSeconds(1), Duration.ofMinutes(1));
  }
}
