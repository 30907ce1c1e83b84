package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.kv.KeyValueMachine;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores that a release has created under its reading of a file, which is no longer ours. */
@Tag("slow")
class EarlierStoresTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      properties | synod.data = D/$HOME/d              | $HOME/d   | synod  | n1
      properties | synod.data = ${HOME:-D}/d           | d         | synod  | n1
      properties | synod.data = D/a\\n1                | a¶1       | synod  | n1
      properties | synod.data = D/a\\usr               | a         | synod  | n1
      json       | "synod.data": "D/a\\n1"             | a¶1       | synod  | n1
      properties | synod.data = D/d¶synod.cluster = a\\nb | d      | a¶b    | n1
      properties | synod.data = D/d¶synod.cluster = ${HOME:-a} | d | a      | n1
      yaml       | synod.data: D/d¶synod.cluster: no   | d         | false  | n1
      yaml       | synod.data: D/d¶synod.cluster: &a   | d         | synod  | n1
      yaml       | synod.data: D/${synod.cluster}¶synod.cluster: 1.10 | 1.1 | 1.1 | n1
      yaml       | synod:¶  cluster: a¶synod:¶  data: D/d | d      | synod  | n1
      yaml       | synod: {data: D/d, node: 010, members: "8@localhost:1"} | d | synod | 8
      """)
  void aStoreUnderTheEarlierReadingIsUsedWithAWarning(
      String format, String lines, String data, String cluster, String node) throws Exception {
    Path store = directory.resolve(data.replace('¶', '\n'));
    create("file", store, cluster.replace('¶', '\n'), node);

    NodeConfig config = file(format, lines).read();

    assertThat(List.of(config.data(), config.cluster(), config.node().name()))
        .containsExactly(store, cluster.replace('¶', '\n'), node);
    assertThat(config.warnings()).anyMatch(warning -> warning.contains("which is still used"))
        .noneMatch(warning -> warning.contains("\n"));
  }

  @Test
  void aStoreOfRocksDbIsFoundToo() throws Exception {
    create("rocksdb", directory.resolve("d"), "false", "n1");

    assertThat(file("yaml", "synod: {data: D/d, cluster: no, storage: rocksdb}").read().cluster())
        .isEqualTo("false");
  }

  @Test
  void aNameInWindows1252KeepsItsReplacementCharacter() throws Exception {
    create("file", directory.resolve("d"), "Z\ufffdrich", "n1");
    Path path = file("properties", "synod.data = D/d¶synod.cluster = Zürich").path();
    byte[] saved = Files.readString(path).getBytes(StandardCharsets.ISO_8859_1);

    assertThat(SavedFile.of(path, saved).read().cluster()).isEqualTo("Z\ufffdrich");
  }

  @Test
  void aStoreUnderTheNewReadingIsUsedWithoutAWarning() throws Exception {
    create("file", directory.resolve("new/d"), "no", "n1");
    Files.createDirectories(directory.resolve("d"));

    NodeConfig config = file("yaml", "synod.data: ${HOME:-D}/d¶synod.cluster: no").read();

    assertThat(config.data()).isEqualTo(directory.resolve("new/d"));
    assertThat(config.cluster()).isEqualTo("no");
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void theParentOfOtherStoresIsNoStore() throws Exception {
    create("file", directory.resolve("all/n2"), "synod", "n2");
    Path own = directory.resolve("all/n1");

    assertThat(file("properties", "synod.data = ${DIR:-D/all}").with("DIR", own.toString())
        .read().data()).isEqualTo(own);
  }

  @Test
  void anEmbeddedNodeAndTheCommandsUseTheEarlierStore() throws Exception {
    String path = file("yaml", "synod: {data: D/$HOME, cluster: no, node: 010, transport: local,"
        + " members: '8@localhost:1'}").path().toString();
    Path backup = directory.resolve("backup.gz");
    Path store = directory.resolve("$HOME");
    create("file", store, "false", "8");
    try (Node node = Synod.node().configuration(Path.of(path))
            .stateMachine(new KeyValueMachine()).start();
        OutputStream out = new GZIPOutputStream(Files.newOutputStream(backup))) {
      try (InputStream in = node.backup().toCompletableFuture().get()) {
        in.transferTo(out);
      }
    }

    assertThat(run("restore", "--config", path, "-D", "synod.cluster=new", backup.toString()))
        .contains("which is still used", store + " exists");
    assertThat(run("storage", "convert", "--config", path, "--to", "rocksdb"))
        .contains("which is still used", store + " is converted");
    assertThat(run("members", "force", "--config", path, "-D", "synod.storage=rocksdb", "--cluster",
        "new", "--data", directory + "/forced", "--accept-data-loss"))
        .contains("which is still used", "was bootstrapped");
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder("c.yaml", "$HOME", "backup.gz", "forced");
  }

  private static String run(String... arguments) {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed, true);
    Main.commandLine().setOut(out).setErr(out).execute(arguments);
    return printed.toString();
  }

  @Test
  void aNodeWithItsOwnStoreDoesNotTakeThatOfAnother() throws Exception {
    create("file", directory.resolve("n1"), "synod", "n1");
    create("file", directory.resolve("n2"), "synod", "n2");

    NodeConfig config = file("properties", "synod.node = ${ID:-n1}¶synod.data = D/${synod.node}¶"
        + "synod.members = n1@localhost:1,n2@localhost:2").with("ID", "n2").read();

    assertThat(config.node().name()).isEqualTo("n2");
    assertThat(config.data()).isEqualTo(directory.resolve("n2"));
  }

  @Test
  void anotherPathThatExistsUnderTheEarlierReadingIsUsed() throws Exception {
    Path users = Files.createDirectory(directory.resolve("$HOME")).resolve("users");
    Files.createFile(users);

    assertThat(file("properties", "synod.users = D/$HOME/users").value("synod.users"))
        .isEqualTo(users.toString());
  }

  @ParameterizedTest
  @CsvSource({"false", "no"})
  void aStorageOfAnotherPartyIsAskedForItsOwner(String cluster) throws Exception {
    Plugins.StoragePlugin nested = new Nested(storage("file"));
    open(nested, directory.resolve("d"), cluster, "n1");
    List<Plugin> plugins = new ArrayList<>(List.of(nested));
    Catalog known = Synod.catalog();
    Arrays.stream(Slot.values()).forEach(slot -> plugins.addAll(known.options(slot).values()));
    Path path = file("yaml", "synod: {data: D/d, cluster: no, storage: nested}").path();

    assertThat(NodeConfig.resolve(Catalog.of(plugins, List.of()),
        ConfigurationInputs.of(path, Map.of())).cluster()).isEqualTo(cluster);
  }

  private SavedFile file(String format, String lines) throws Exception {
    return SavedFile.of(directory, format, lines.replaceAll("\\bD\\b", directory.toString()))
        .with("HOME", directory.resolve("new").toString());
  }

  private static Plugins.StoragePlugin storage(String name) throws Exception {
    return (Plugins.StoragePlugin) Synod.catalog().options(Slot.STORAGE).get(name);
  }

  private static void create(String kind, Path data, String cluster, String node) throws Exception {
    open(storage(kind), data, cluster, node);
  }

  private static void open(Plugins.StoragePlugin plugin, Path data, String cluster, String node)
      throws StorageException {
    plugin.open(data, cluster, NodeId.of(node), Incarnation.random(new SecureRandom()),
        Settings.DEFAULTS).close();
  }

  /** A storage whose directory has no file that Synod knows. */
  private record Nested(Plugins.StoragePlugin inner) implements Plugins.StoragePlugin {
    @Override
    public String name() {
      return "nested";
    }

    @Override
    public String description() {
      return "another storage in a subdirectory";
    }

    @Override
    public boolean durable() {
      return true;
    }

    @Override
    public Storage open(Path data, String cluster, NodeId self, Incarnation ifNew,
        Settings settings) throws StorageException {
      return inner.open(data.resolve("inner"), cluster, self, ifNew, settings);
    }
  }
}
