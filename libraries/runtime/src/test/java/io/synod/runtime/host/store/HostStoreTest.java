package io.synod.runtime.host.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.runtime.BreakableStorage;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.store.Journals;
import io.synod.runtime.store.Stores;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.storage.file.JournalInspector;
import io.synod.storage.memory.MemoryStoragePlugin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostStoreTest {
  private static final long LIMIT = 32 << 10;
  private static final StoreIdentity REPLICA =
      new StoreIdentity("orders", NodeId.of("h1-a"), new Incarnation(7));

  @TempDir
  Path data;
  private Plugins.StoragePlugin plugin = new FileStoragePlugin();
  private final List<StorageException> failures = new CopyOnWriteArrayList<>();
  private HostStore store;

  @AfterEach
  void close() {
    if (store != null) {
      store.close();
    }
  }

  private NodeConfig config() throws Exception {
    NodeConfig c = NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(Map.of(
        "synod.node", "h1", "synod.members", "h1@127.0.0.1:7001",
        "synod.data", data.toString(), "synod.storage.file.segment", "16384")));
    Map<Slot, Plugin> modules = new EnumMap<>(c.modules());
    modules.put(Slot.STORAGE, plugin);
    return new NodeConfig(c.node(), c.cluster(), c.members(), c.initialConfiguration(), c.listen(),
        c.data(), c.variant(), c.settings(), modules, c.quorums(), c.passives(), c.values(),
        c.warnings());
  }

  private void restart() throws Exception {
    close();
    store = HostStore.open(config(), new OsDisk(), LIMIT, failures::add);
  }

  private Storage started(long number) throws StorageException {
    Storage replica = store.replica(number, REPLICA, true);
    replayed(replica.journal());
    return replica;
  }

  private List<String> recordsOf(long number) throws StorageException {
    try (Storage replica = store.replica(number, REPLICA, false)) {
      return replayed(replica.journal());
    }
  }

  private static List<String> replayed(Journal journal) throws StorageException {
    List<String> records = new ArrayList<>();
    journal.replay((position, bytes) -> records.add(StandardCharsets.UTF_8.decode(bytes) + ""));
    return records;
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void snapshot(Storage replica) throws IOException {
    try (SnapshotStore.Sink sink = replica.snapshots().create(InstanceId.of(5))) {
      sink.stream().write(1);
      sink.commit();
    }
  }

  /** Writes several times the limit, and keeps only its last checkpoint. */
  private void work(long number) throws StorageException {
    try (Storage busy = started(number)) {
      for (int i = 0; i < 40; i++) {
        busy.journal().append(bytes("x".repeat(3_000)));
        busy.journal().dropBefore(busy.journal().appendCheckpoint(bytes(number + "/" + i)));
      }
      Journals.force(busy.journal());
    }
  }

  private List<Path> segments(String journal) throws IOException {
    try (Stream<Path> files = Files.list(data.resolve(journal))) {
      return files.filter(file -> file.toString().endsWith(".seg")).sorted().toList();
    }
  }

  private void withARecordInTheColdJournal() throws Exception {
    restart();
    started(1).journal().append(bytes("promise"));
    work(2);
    await().until(() -> !Files.exists(data.resolve("main/journal-0000000000000001.seg")));
    store.close();
  }

  @Test
  void closingForcesTheRecordsOfTheHostAndItsReplicas() throws Exception {
    restart();
    StoreIdentity identity = store.identity();
    assertThat(store.fresh()).isTrue();
    replayed(store.own());
    store.own().append(bytes("table"));
    started(1L << 53).journal().append(bytes("vote"));
    restart();
    assertThat(store.identity()).isEqualTo(identity);
    assertThat(store.fresh()).isFalse();
    assertThat(replayed(store.own())).containsExactly("table");
    assertThat(recordsOf(1L << 53)).containsExactly("vote");
  }

  @Test
  void concurrentReplicasKeepTheirRecordsWhileOldSegmentsGo() throws Exception {
    restart();
    started(9).journal().append(bytes("idle"));
    ExecutorService pool = Executors.newFixedThreadPool(4);
    try {
      for (Future<Long> done : pool.invokeAll(LongStream.rangeClosed(1, 4).boxed()
          .<Callable<Long>>map(number -> () -> {
            work(number);
            return number;
          }).toList())) {
        assertThat(recordsOf(done.get())).containsExactly(done.get() + "/39");
      }
    } finally {
      pool.shutdown();
    }
    await().until(() -> segments("main").size() <= 6);
    restart();
    assertThat(recordsOf(9)).containsExactly("idle");
    assertThat(recordsOf(3)).containsExactly("3/39");
    assertThat(failures).isEmpty();
  }

  @Test
  void aClosedReplicaIsRefusedWithoutStoppingTheHost() throws Exception {
    restart();
    Storage closed = started(1);
    closed.close();
    assertThatThrownBy(() -> closed.journal().append(bytes("a"))).hasMessageContaining("not open");
    assertThatThrownBy(() -> Journals.force(closed.journal())).hasMessageContaining("not open");
    assertThatThrownBy(() -> snapshot(closed)).hasMessageContaining("closed");
    work(2);
    assertThat(recordsOf(2)).containsExactly("2/39");
  }

  @Test
  void aReplicaHasNoDirectoryBeforeItsFirstSnapshot() throws Exception {
    restart();
    Storage replica = started(12);
    assertThat(replica.snapshots().newest()).isEmpty();
    assertThat(replica.filesDirectory()).contains(data.resolve("groups/12"));
    assertThat(data.resolve("groups")).isEmptyDirectory();
    snapshot(replica);
    restart();
    assertThat(started(12).snapshots().openNewest()).hasBinaryContent(new byte[] {1});
  }

  @Test
  void aReplicaThatWasNotOpenedCanBeErasedForGood() throws Exception {
    restart();
    Storage replica = started(1);
    replica.journal().append(bytes("vote"));
    snapshot(replica);
    restart();
    assertThat(store.keptBytes(1)).isPositive();
    store.erase(1);
    store.erase(1);
    assertThat(store.keptBytes(1)).isZero();
    assertThat(data.resolve("groups")).isEmptyDirectory();
    restart();
    assertThatThrownBy(() -> started(1)).hasMessageContaining("was removed");
  }

  @Test
  void aHostInMemoryKeepsAClosedReplicaAndCreatesNoFile() throws Exception {
    plugin = new MemoryStoragePlugin();
    restart();
    try (Storage idle = started(1)) {
      idle.journal().append(bytes("promise"));
      snapshot(idle);
    }
    work(2);
    assertThat(recordsOf(1)).containsExactly("promise");
    assertThat(started(1).snapshots().newest()).isPresent();
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void aDirectoryInUseIsRefused() throws Exception {
    restart();
    assertThatThrownBy(() -> HostStore.open(config(), new OsDisk(), LIMIT, failures::add))
        .hasMessageContaining("in use");
  }

  private Storage openAsNode() throws Exception {
    NodeConfig config = config();
    return new Stores(plugin, config.cluster(), config.node(), config.settings()).open(data);
  }

  @Test
  void aNodeRefusesTheDirectoryOfAHost() throws Exception {
    restart();
    store.close();
    assertThatThrownBy(this::openAsNode).hasMessageContaining("belongs to a host");
    restart();
  }

  @Test
  void aHostRefusesTheDirectoryOfANode() throws Exception {
    openAsNode().close();
    assertThatThrownBy(this::restart).hasMessageContaining("belongs to a single node");
    assertThat(data.resolve("main")).doesNotExist();
  }

  @Test
  void aHostRefusesADirectoryWithOtherFiles() throws Exception {
    Files.writeString(data.resolve("letter.txt"), "Dear");
    assertThatThrownBy(this::restart).hasMessageContainingAll("letter.txt", "empty directory");
  }

  @Test
  void aStorageOfAnEarlierReleaseIsRefused() {
    plugin = new BreakableStorage();
    assertThatThrownBy(this::restart).hasMessageContaining("'breakable' cannot serve a host");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void aDamagedJournalStopsTheStartWithAdvice() throws Exception {
    withARecordInTheColdJournal();
    Path segment = damagePromiseIn("cold");
    assertThatThrownBy(this::restart).hasMessageContainingAll(
        segment.getFileName() + " is damaged", "only if all groups serve", "join again");
  }

  @Test
  void damageThatTheCollectorFindsStopsTheHostAndDeletesNothing() throws Exception {
    restart();
    Journal idle = started(1).journal();
    idle.append(bytes("promise"));
    idle.append(bytes("x".repeat(10_000))); // in the next segment, so that the first is complete
    Journals.force(idle);
    Path segment = damagePromiseIn("main");
    idle.append(bytes("x".repeat((int) LIMIT)));
    await().until(() -> !failures.isEmpty());
    assertThat(failures.get(0)).hasMessageContainingAll("is damaged", "join again");
    assertThatThrownBy(() -> idle.append(bytes("vote"))).hasMessageContaining("is damaged");
    assertThat(segment).exists();
  }

  private Path damagePromiseIn(String journal) throws IOException {
    Path segment = segments(journal).get(0);
    byte[] content = Files.readAllBytes(segment);
    content[new String(content, StandardCharsets.ISO_8859_1).indexOf("promise")]++;
    return Files.write(segment, content);
  }

  @Test
  void anInspectionFindsDamageInAJournalAndInTheSnapshotOfAReplica() throws Exception {
    withARecordInTheColdJournal();
    restart();
    snapshot(started(3));
    store.close();
    var silent = new JournalInspector.Visitor() {};
    assertThat(HostInspector.inspect(data, List.of(), silent))
        .matches(report -> report.damaged() == 0 && report.snapshots() == 1);
    damagePromiseIn("cold");
    Path snapshot = Disk.list(data.resolve("groups/3")).get(0);
    byte[] content = Files.readAllBytes(snapshot);
    content[content.length - 1]++;
    Files.write(snapshot, content);
    assertThat(HostInspector.inspect(data, List.of(), silent).damaged()).isEqualTo(2);
  }

  @Test
  void anInspectionFindsAnIntactColdJournalThatIsTooOld() throws Exception {
    withARecordInTheColdJournal();
    new OsDisk().deleteTree(data.resolve("cold"));
    StoreIdentity host = store.identity();
    new FileStoragePlugin().open(data.resolve("cold"), host.cluster(), host.node(),
        host.incarnation(), Settings.DEFAULTS).close();
    assertThat(HostInspector.inspect(data, List.of(), new JournalInspector.Visitor() {})
        .firstDamaged()).get().asString().contains("the cold journal must have");
  }

  @Test
  void aLostJournalStopsEveryStart() throws Exception {
    withARecordInTheColdJournal();
    for (String journal : List.of("cold", "main")) {
      new OsDisk().deleteTree(data.resolve(journal));
      for (int start = 0; start < 2; start++) {
        assertThatThrownBy(this::restart).hasMessageContainingAll(journal, "join again");
      }
    }
  }

  @Test
  void aFailedForceIsReportedOnceAndStopsAllReplicas() throws Exception {
    plugin = new FailingForces();
    restart();
    Journal first = started(1).journal();
    Journal second = started(2).journal();
    assertThatThrownBy(() -> Journals.force(first)).hasMessageContaining("no force");
    assertThatThrownBy(() -> Journals.force(second)).hasMessageContaining("no force");
    assertThatThrownBy(() -> second.append(bytes("a"))).hasMessageContaining("no force");
    await().untilAsserted(() -> assertThat(failures).hasSize(1));
  }

  @Test
  void theFilesOfAReplicaStayUntilItsRemovalIsForced() throws Exception {
    plugin = new FailingForces();
    restart();
    try (Storage replica = started(1)) {
      snapshot(replica);
    }

    assertThatThrownBy(() -> store.erase(1)).hasMessageContaining("no force");
    assertThat(data.resolve("groups")).isNotEmptyDirectory();
  }

  @Test
  void aRefusedAppendFindsOutWhetherTheJournalIsBroken() throws Exception {
    plugin = new FailingForces();
    restart();
    Journal closed = started(1).journal();
    closed.close();

    assertThatThrownBy(() -> closed.append(bytes("a"))).isInstanceOf(StorageException.class);
    await().untilAsserted(() -> assertThat(failures).hasSize(1));
  }

  @Test
  void aCopyOfAHostFailsIfItsOwnRecordsCannotBeForced(@TempDir Path copy) throws Exception {
    restart();
    close();
    NodeConfig config = config();
    Stores from = new Stores(plugin, config.cluster(), config.node(), config.settings());
    Stores to = new Stores(new FailingForces(), from.cluster(), from.node(), from.settings());

    try (var host = new HostLayout(config).open(from, new OsDisk(), data)) {
      assertThatThrownBy(() -> host.copy(to, copy)).hasMessageContaining("no force");
    }
  }

  private static final class FailingForces extends ForwardingPlugin.StoragePlugin {
    FailingForces() {
      super(new FileStoragePlugin());
    }

    @Override
    public Storage open(Path directory, String cluster, NodeId self, Incarnation incarnation,
        Settings settings) throws StorageException {
      Storage real = super.open(directory, cluster, self, incarnation, settings);
      return new ForwardingStorage(real, new ForwardingJournal(real.journal()) {
        @Override
        public void sync(SyncListener listener) {
          listener.failed(new StorageException("no force"));
        }
      });
    }
  }
}
