package io.synod.files;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.transport.PeerAddress;
import io.synod.codec.KryoCodec;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.store.Journals;
import io.synod.server.Main;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.storage.jdbc.JdbcPlugin;
import io.synod.storage.rocksdb.RocksStoragePlugin;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Works with real files for {@link SystemCallsTest}. A new directory announces each step. */
final class ForcingProgram {
  private static final NodeId N1 = NodeId.of("n1");

  private final Path root;

  private ForcingProgram(Path root) {
    this.root = root;
  }

  public static void main(String[] arguments) throws Exception {
    ForcingProgram program = new ForcingProgram(Path.of(arguments[0]));
    program.journal(new FileStoragePlugin());
    program.journal(new RocksStoragePlugin());
    program.otherFileSystems();
    program.database();
    command("keys", "init", "--dir", program.step("keys").toString());
    program.backupOfNode();
    program.backupOfHost();
  }

  private Path step(String name) throws IOException {
    return Files.createDirectory(root.resolve("step-" + name));
  }

  private static void command(String... words) {
    if (Main.commandLine().execute(words) != 0) {
      throw new IllegalStateException(List.of(words) + " has failed");
    }
  }

  private void journal(Plugins.StoragePlugin plugin) throws IOException {
    try (Storage storage = plugin.open(step(plugin.name()), "c", N1, new Incarnation(1),
        Settings.DEFAULTS.with(FileStoragePlugin.SEGMENT, 4096L))) {
      Journal journal = storage.journal();
      step(plugin.name() + "-replay");
      journal.replay((position, bytes) -> {});
      step(plugin.name() + "-append");
      journal.append(ByteBuffer.allocate(1));
      long checkpoint = journal.appendCheckpoint(ByteBuffer.allocate(1));
      Journals.force(journal);
      step(plugin.name() + "-drop");
      journal.dropBefore(checkpoint);
    }
  }

  private void otherFileSystems() throws IOException {
    new OsDisk().link(Path.of("/proc/self/cmdline"), step("link").resolve("copy"));
    // Like the file systems of Windows, this one is not POSIX.
    try (FileSystem zip =
        FileSystems.newFileSystem(step("move").resolve("a.zip"), Map.of("create", true))) {
      new OsDisk().move(Files.writeString(zip.getPath("old"), "content"), zip.getPath("new"));
    }
  }

  private void database() throws IOException {
    try (PassiveAcceptorStore store = new JdbcPlugin().open(
        URI.create("jdbc:h2:" + step("h2-open").resolve("acceptor")),
        new Plugins.PassiveClient("c", N1, NodeId.of("d1"), new Incarnation(1)), new KryoCodec(),
        Settings.DEFAULTS.with(JdbcPlugin.TIMEOUT, Duration.ofMinutes(1)))) {
      step("h2-promise");
      Ballot ballot = new Ballot(1, N1, 0);
      store.writeThenRead(
          new BlockUpdate(ballot, List.of(new DurableRecord.Promised(ballot)), Optional.empty()));
      step("h2-note");
      store.note().orElseThrow().write(new byte[1]);
      step("h2-claim");
      store.claim(new ClusterId(1));
      step("h2-close");
    }
  }

  private Map<String, String> keys(String name) throws IOException {
    return Map.of("synod.node", "n1", "synod.members", "n1@127.0.0.1:7001",
        "synod.transport", "local", "synod.data", step(name).toString(),
        "synod.storage.file.segment", "64K");
  }

  private void backupOfNode() throws Exception {
    NodeBuilder builder = Synod.node().stateMachine(new Counter())
        .set("synod.log.keep-bytes", "16M");
    keys("node").forEach(builder::set);
    try (Node node = builder.start(); ServerMetrics metrics = new ServerMetrics();
        AdminServer admin = new AdminServer(node, metrics, Settings.DEFAULTS)) {
      node.submit(new byte[0]).toCompletableFuture().join();
      step("snapshot");
      node.snapshot().toCompletableFuture().join();
      command("backup", "--server", "127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0)),
          step("backup").resolve("saved").toString());
    }
  }

  private void backupOfHost() throws Exception {
    HostBuilder builder = Synod.host().machines(group -> new Counter());
    keys("host").forEach(builder::set);
    try (Host host = builder.start()) {
      host.create(GroupSpec.named("g")).toCompletableFuture().join();
      host.backupAll(step("groups").resolve("saved"), line -> {}).toCompletableFuture().join();
    }
  }
}
