package io.synod.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.files.DamagedCopyException;
import io.synod.files.LogRecords;
import io.synod.files.Manifest;
import io.synod.files.SnapshotFile;
import io.synod.reconfig.master.KeyOwner;
import io.synod.reconfig.master.MasterState;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.BackupHeader;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.storage.file.FileStoragePlugin;
import io.synod.testkit.fuzz.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that somebody has changed: configurations, journals, snapshots. */
class StoredBytesFuzzTest {
  private static final Settings SMALL =
      Settings.DEFAULTS.with(FileStoragePlugin.SEGMENT, 8L << 10);

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "c.properties | synod.node = n1;synod.members = n1@h:1,n2@h:2;synod.data = /d;include = x",
      "c.yaml | synod:;  node: n1;  members: [n1@h:1, n2@h:2];  data: /d;"
          + "  replication: {max-waiting: 2}",
      "c.json | {\"synod\": {\"node\": \"n1\", \"members\": \"n1@h:1\", \"data\": \"/d\"}}"})
  void anyConfigurationIsReadOrRefusedAsBad(String name, String text) throws Exception {
    Path file = directory.resolve(name);
    Catalog catalog = Catalog.discover(getClass().getClassLoader(), List.of());
    byte[] sample = text.replace(";include = x", "").replace(';', '\n')
        .getBytes(StandardCharsets.UTF_8);
    new Fuzz(1, List.of(sample)).check(150, bytes -> {
      Files.write(file, bytes);
      NodeConfig.resolve(catalog, new ConfigurationInputs(Optional.of(file), Map.of(), Map.of()));
    }, InvalidConfigurationException.class);
  }

  private record FixedContext() implements StateMachine.Context {
    @Override
    public InstanceId instance() {
      return InstanceId.FIRST;
    }

    @Override
    public long timeMillis() {
      return 1_000;
    }
  }

  @Test
  void anySnapshotOfTheKeyValueServiceIsReadOrRefusedAsDamaged() throws Exception {
    KeyValueMachine machine = new KeyValueMachine();
    for (byte[] command : List.of(
        KvCodec.encode(Operation.SET, "key", "value"),
        KvCodec.encode(Operation.SET, "passing", "value", "EX", "100"),
        KvCodec.encode(Operation.LEASE, "ACQUIRE", "lock", "n1", "1000"),
        KvCodec.encode(Operation.ONCE, "client".getBytes(StandardCharsets.UTF_8),
            "1".getBytes(StandardCharsets.UTF_8), KvCodec.encode(Operation.INCR, "count")))) {
      String reply = new String(machine.apply(new FixedContext(), ByteBuffer.wrap(command)),
          StandardCharsets.UTF_8);
      assertThat(reply).doesNotStartWith("-");
    }
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    new Fuzz(1, List.of(snapshot.toByteArray())).check(5_000,
        bytes -> new KeyValueMachine().restore(new ByteArrayInputStream(bytes)),
        IOException.class);
  }

  @Test
  void anyListOfFilesAndAnyRecordOfALogFileIsReadOrRefused() throws Exception {
    byte[] list = Manifest.of(List.of(new SnapshotFile("a.sst", 7, "0".repeat(64)))).bytes();
    new Fuzz(1, List.of(list)).check(5_000, Manifest::parse, DamagedCopyException.class);
    byte[] record = ByteBuffer.allocate(49).putInt(32, 1).array();
    assertThat(LogRecords.decode(record).events()).hasSize(1);
    new Fuzz(1, List.of(record)).check(5_000, LogRecords::decode, IOException.class);
  }

  @Test
  void anyFileOfAStoreIsReadOrRefusedByAStorageException() throws Exception {
    Path whole = directory.resolve("whole");
    try (Storage storage = open(whole);
        SnapshotStore.Sink sink = storage.snapshots().create(InstanceId.FIRST)) {
      storage.journal().replay((position, record) -> { });
      storage.journal().append(ByteBuffer.wrap(new byte[300]));
      sink.stream().write(new byte[100]);
      sink.commit();
    }
    List<Path> files;
    try (var found = Files.list(whole)) {
      files = found.filter(path -> !path.endsWith("lock")).sorted().toList();
    }
    for (Path changed : files) {
      new Fuzz(1, List.of(Files.readAllBytes(changed))).check(12, bytes -> {
        Path copy = Files.createTempDirectory(directory, "copy");
        for (Path file : files) {
          Files.write(copy.resolve(file.getFileName()),
              file.equals(changed) ? bytes : Files.readAllBytes(file));
        }
        read(copy);
      }, StorageException.class);
    }
  }

  @Test
  void anyStateOfAMasterIsReadOrRefused() throws Exception {
    MasterState state = MasterState.initial(new Configuration(
        List.of(Member.initial("n1", "n1:1"), Member.initial("n2", "n2:1")), "all"));
    new Fuzz(1, List.of(state.encode()))
        .check(5_000, MasterState::decode, IllegalArgumentException.class);
  }

  @Test
  void anyOwnerOfAKeyIsReadOrRefused() throws Exception {
    KeyOwner owner = new KeyOwner(List.of(new Incarnation(5), new Incarnation(-7)));
    new Fuzz(1, List.of(owner.encode()))
        .check(5_000, KeyOwner::decode, IllegalArgumentException.class);
  }

  @Test
  void anyHeaderOfABackupIsReadOrRefused() throws Exception {
    byte[] header = ByteBuffer.allocate(23).put("SYNODBKP".getBytes(StandardCharsets.US_ASCII))
        .putInt(1).putShort((short) 1).put((byte) 'c').putLong(7).array();
    new Fuzz(1, List.of(header)).check(2_000,
        bytes -> BackupHeader.read(new ByteArrayInputStream(bytes)), StorageException.class);
  }

  private static Storage open(Path where) throws StorageException {
    return new FileStoragePlugin().open(
        where, "cluster", NodeId.of("n1"), new Incarnation(7), SMALL);
  }

  private static void read(Path copy) throws IOException, StorageException {
    try (Storage storage = open(copy)) {
      storage.journal().replay((position, record) -> { });
      if (storage.snapshots().newest().isPresent()) {
        storage.snapshots().openNewest().readAllBytes();
      }
    }
  }
}
