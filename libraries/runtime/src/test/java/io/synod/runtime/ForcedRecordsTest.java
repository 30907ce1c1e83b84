package io.synod.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.codec.KryoCodec;
import io.synod.runtime.store.Journals;
import io.synod.runtime.store.StoreCopy;
import io.synod.runtime.store.Stores;
import io.synod.storage.file.FileStoragePlugin;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes, hosts and copies ask their storage for the fsyncs on which they rely. */
class ForcedRecordsTest {
  private final WatchedStorage storage = new WatchedStorage();

  @TempDir
  private Path directory;

  /** Notes the records of each fsync. */
  private static final class WatchedStorage implements Plugins.StoragePlugin {
    final Queue<String> forced = new ConcurrentLinkedQueue<>();
    private final FileStoragePlugin file = new FileStoragePlugin();

    @Override
    public boolean durable() {
      return true;
    }

    @Override
    public Optional<SnapshotStore> openSnapshots(
        Path place, StoreIdentity owner, Settings settings) {
      return file.openSnapshots(place, owner, settings);
    }

    @Override
    public String name() {
      return "watched";
    }

    @Override
    public Storage open(Path place, String cluster, NodeId self, Incarnation incarnation,
        Settings settings) throws StorageException {
      Storage real = file.open(place, cluster, self, incarnation, settings);
      return new ForwardingStorage(real, new ForwardingJournal(real.journal()) {
        private final StringBuilder unforced = new StringBuilder();

        @Override
        public long append(ByteBuffer record) throws StorageException {
          return appendParts(List.of(record));
        }

        @Override
        public long appendParts(List<ByteBuffer> parts) throws StorageException {
          parts.forEach(part -> unforced.append(ISO_8859_1.decode(part.duplicate())));
          return real.journal().appendParts(parts);
        }

        @Override
        public void sync(SyncListener listener) {
          forced.add(unforced.toString());
          unforced.setLength(0);
          super.sync(listener);
        }
      });
    }
  }

  private Map<String, String> keys() {
    return Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:7001",
        "synod.transport", "local", "synod.storage", "watched",
        "synod.data", directory.toString(), "synod.storage.file.segment", "64K");
  }

  private Host host() throws Exception {
    HostBuilder builder = Synod.host().plugin(storage).machines(group -> new CountingMachine());
    keys().forEach(builder::set);
    return builder.start();
  }

  private static Node newReplica(Host host) throws Exception {
    return host.create(GroupSpec.named("g")).thenCompose(id -> host.replica("g"))
        .toCompletableFuture().get().orElseThrow();
  }

  @Test
  void aReplicaThatIsClosedForcesTheRest() throws Exception {
    try (Host host = host()) {
      Node replica = newReplica(host);
      replica.submit(new byte[1]).toCompletableFuture().get();
      storage.forced.clear();
      replica.close();
      assertThat(storage.forced).isNotEmpty();
    }
  }

  @Test
  void aReplicaInAHostForcesACommandBeforeItAnswers() throws Exception {
    try (Host host = host()) {
      Node replica = newReplica(host);
      for (String command : List.of("first command", "second command")) {
        replica.submit(command.getBytes(ISO_8859_1)).toCompletableFuture().get();
        assertThat(storage.forced).anyMatch(records -> records.contains(command));
      }
    }
  }

  @Test
  void anOrderlyStopForcesTheRest() throws Exception {
    NodeBuilder builder = Synod.node().plugin(storage).stateMachine(new CountingMachine());
    keys().forEach(builder::set);
    try (Node node = builder.start()) {
      node.submit(new byte[1]).toCompletableFuture().get();
      storage.forced.clear();
    }
    assertThat(storage.forced).isNotEmpty();
  }

  @Tag("slow")
  @Test
  void aLargeCopyIsForcedInPartsAndAtItsEnd() throws Exception {
    Stores plain = new Stores(new FileStoragePlugin(), "c", NodeId.of("n1"), Settings.DEFAULTS);
    try (Storage source = plain.open(directory.resolve("source"))) {
      source.journal().replay((position, bytes) -> {});
      for (int bytes : new int[] {17 << 20, 1}) {
        source.journal().append(new KryoCodec().encodeRecord(new DurableRecord.Voted(
            Ballot.BOTTOM, InstanceId.FIRST, List.of(Batch.encode(1, List.of(new byte[bytes]))))));
      }
      Journals.force(source.journal());
    }
    try (Storage source = plain.open(directory.resolve("source"));
        Storage target = new Stores(storage, "c", plain.node(), Settings.DEFAULTS)
            .open(directory.resolve("target"))) {
      new StoreCopy(target).from(source);
    }
    assertThat(storage.forced.stream().map(String::length)).hasSize(2).doesNotContain(0);
  }
}
